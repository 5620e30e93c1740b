import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';
import { Status } from '../../../ui/Status.tsx';

/**
 * The element beside a problem's text field into which `ProblemVerdict` renders. If it is null, the verdict is rendered in
 * place, with its picture.
 */
export const VerdictSlotContext = createContext<HTMLElement | null>(null);

/** A verdict, shown beside the text that it judges. */
export const ProblemVerdict = (props: {
  readonly className: string | undefined;
  readonly children: ReactNode;
}) => {
  const place = useContext(VerdictSlotContext);
  return place ? createPortal(<Status {...props} />, place) : <Status {...props} />;
};
