import { useRef, useState } from 'react';
import { pageSession, useSession } from '../../../session/store.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import { protocolCatalogue } from '../../common/catalogue.ts';
import { CROSS_PROTOCOL_PAGE_IDS, LibraryContents } from './LibraryContents.tsx';

/** Search and the protocols, as a dialog over any page. It opens at the protocol of the open run. */
export const Library = () => {
  const running = useSession(({ run }) =>
    protocolCatalogue.find(({ id }) => id === run?.protocol.id),
  );
  const [chosen, setChosen] = useState<string>(running?.id ?? CROSS_PROTOCOL_PAGE_IDS.map);
  const [query, setQuery] = useState('');
  const field = useRef<HTMLInputElement>(null);
  return (
    <Dialog panes title="Library" initialFocus={field} onClose={pageSession.closeDialog}>
      <LibraryContents {...{ chosen, query, field }} onChoose={setChosen} onType={setQuery} />
    </Dialog>
  );
};
