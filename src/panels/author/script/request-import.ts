import { beginPageNavigation } from '../../../session/routing/opening.ts';
import { pageSession } from '../../../session/store.ts';
import { errorMessageOf } from '../../common/use-async.ts';

/** Opens files that were dropped or chosen, unless the user opens something else first. The importer loads on first use. */
export const importFilesUnlessSuperseded = async (
  files: readonly File[] | Promise<readonly File[]>,
): Promise<void> => {
  const signal = beginPageNavigation();
  try {
    const [{ importFiles }, listed] = await Promise.all([import('./import-file.ts'), files]);
    await importFiles(listed, signal);
  } catch (error) {
    if (!signal.aborted)
      pageSession.showFileError({ name: 'The file', sentence: errorMessageOf(error) });
  }
};
