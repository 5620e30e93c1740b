import { useSession } from '../../../session/store.ts';
import { withWaitCaption } from '../../../session/view/wait-caption.ts';
import { CaptionWithMentions } from '../../run/caption/CaptionWithMentions.tsx';

/** The caption of a presented run that shows a request's wait. */
export const RequestWaitCaption = ({ text }: { readonly text: string }) => (
  <CaptionWithMentions text={useSession((state) => withWaitCaption(text, state))} />
);
