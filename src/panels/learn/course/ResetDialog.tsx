import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';

interface ResetDialogProps {
  readonly onReset: () => void;
  readonly onClose: () => void;
}

/** Asks before a reset deletes code. */
export const ResetDialog = ({ onClose, onReset }: ResetDialogProps) => (
  <Dialog
    narrow
    title="Delete progress and code?"
    onClose={onClose}
    foot={
      <>
        <Button large onClick={onClose}>
          Cancel
        </Button>
        <Button large look="accent" onClick={onReset}>
          Delete both
        </Button>
      </>
    }
  >
    <p>Reset also deletes the code of your labs. To keep a copy, cancel and press Export.</p>
  </Dialog>
);
