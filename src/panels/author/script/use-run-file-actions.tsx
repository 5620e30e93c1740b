import { type ReactNode, useRef } from 'react';
import { withRevision } from '../../../scenario/revisions.ts';
import { linkToCurrentMoment } from '../../../session/routing/address.ts';
import { pageSession } from '../../../session/store.ts';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';
import { errorMessageOf } from '../../common/use-async.ts';
import { importFilesUnlessSuperseded } from './request-import.ts';

/**
 * Returns the file extension and content for saving the open run. A run with the user's code or a second cluster is
 * saved as its link, because a scenario file can contain neither.
 */
const formatRun = async (): Promise<readonly [extension: string, content: Blob]> => {
  const { protocol, scenario } = pageSession.playback.theRun();
  if (protocol.code || pageSession.store.getState().companion) {
    const link = await linkToCurrentMoment();
    if (link?.kind !== 'link') throw new Error(link?.problem.sentence);
    return ['txt', new Blob([`${link.hash}\n`], { type: 'text/plain' })];
  }
  const { formatScenario } = await import('../../../scenario/files/file.ts');
  const text = formatScenario(withRevision(protocol, scenario));
  return ['json', new Blob([text], { type: 'application/json' })];
};

const save = async (): Promise<void> => {
  const { protocol, scenario } = pageSession.playback.theRun();
  try {
    const [extension, content] = await formatRun();
    const name = `${fileNameOf(scenario.title ?? protocol.title)}.${extension}`;
    saveFile(name, content);
    pageSession.announce(`Saved ${name}.`);
  } catch (error) {
    pageSession.showError(`The run could not be saved. ${errorMessageOf(error)}`);
  }
};

interface RunFiles {
  readonly save: () => Promise<void>;
  /** Opens the file chooser. The caller must render `input` for this to work. */
  readonly open: () => void;
  readonly input: ReactNode;
}

/** Returns the actions that save the page's run as a file, and open one. */
export const useRunFileActions = (): RunFiles => {
  const chooser = useRef<HTMLInputElement>(null);
  const input = (
    <input
      ref={chooser}
      hidden
      type="file"
      aria-label="Saved run or recorded history"
      accept=".json,.txt,.md,.story,.edn,.jsonl,.log,application/json,text/plain"
      onChange={({ currentTarget }) => {
        const files = [...(currentTarget.files ?? [])];
        // Lets the same file be chosen again.
        currentTarget.value = '';
        void importFilesUnlessSuperseded(files);
      }}
    />
  );
  return { save, input, open: () => chooser.current?.click() };
};
