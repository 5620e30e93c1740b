import { session } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';

const openSlides = (): void => session.openDialog('print');

/** Opens the slides, by default those of the page's run. */
export const SlidesButton = ({ onClick = openSlides }: { readonly onClick?: () => void }) => (
  <Button large tip="A page for each step, as a PDF, PNG files or a handout" onClick={onClick}>
    Slides
  </Button>
);
