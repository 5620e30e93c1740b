import { useSession } from '../../../session/store.ts';
import { withWaitCaption } from '../../../session/view/wait-caption.ts';
import { LinkedText } from '../../run/caption/LinkedText.tsx';

/** The caption of a presented run that shows a request's wait. */
export const WaitCaption = ({ text }: { readonly text: string }) => (
  <LinkedText text={useSession((state) => withWaitCaption(text, state))} />
);
