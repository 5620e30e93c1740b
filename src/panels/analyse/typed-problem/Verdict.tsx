import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';
import { Status } from '../../../ui/Status.tsx';

/**
 * The element beside a problem's text field into which `Verdict` renders. If it is null, the verdict is rendered in
 * place, with its picture.
 */
export const VerdictPlace = createContext<HTMLElement | null>(null);

/** A verdict, shown beside the text that it judges. */
export const Verdict = (props: {
  readonly className: string | undefined;
  readonly children: ReactNode;
}) => {
  const place = useContext(VerdictPlace);
  return place ? createPortal(<Status {...props} />, place) : <Status {...props} />;
};
