import { useState } from 'react';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { useIsUserProtocol } from '../../common/use-code.ts';

const CodePane = lazyComponent(
  async () => (await import('../../author/code/CodePane.tsx')).CodePane,
);

interface CodePaneSlotProps {
  readonly isShown: boolean;
  readonly isSheet?: boolean;
}

/** The code of a protocol that was written in the page. It loads when it is first shown, and then stays mounted. */
export const CodePaneSlot = ({ isShown, isSheet = false }: CodePaneSlotProps) => {
  const [wasShown, setWasShown] = useState(false);
  if (isShown && !wasShown) setWasShown(true);
  return useIsUserProtocol() && wasShown && <CodePane isHidden={!isShown} isSheet={isSheet} />;
};
