import { useRef, useState } from 'react';
import { pageSession, useSession } from '../../../session/store.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import { catalogue } from '../../common/catalogue.ts';
import { Contents, SHARED_PAGES } from './Contents.tsx';

/** Search and the protocols, as a dialog over any page. It opens at the protocol of the open run. */
export const Library = () => {
  const running = useSession(({ run }) => catalogue.find(({ id }) => id === run?.protocol.id));
  const [chosen, setChosen] = useState<string>(running?.id ?? SHARED_PAGES.map);
  const [query, setQuery] = useState('');
  const field = useRef<HTMLInputElement>(null);
  return (
    <Dialog panes title="Library" initialFocus={field} onClose={pageSession.closeDialog}>
      <Contents {...{ chosen, query, field }} onChoose={setChosen} onType={setQuery} />
    </Dialog>
  );
};
