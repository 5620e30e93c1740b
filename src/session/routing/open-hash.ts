import { canOpen } from '../../standalone/page.ts';
import { pageSession } from '../store.ts';
import { openHome, type RouterOptions } from './open-home.ts';

/** Opens the page that a hash names. The code that reads the link of a run is loaded on demand. */
export const openHash = async (
  hash: string,
  options: RouterOptions,
  signal: AbortSignal,
): Promise<void> => {
  if (/^#\/slide\/\d+$/.test(hash)) return pageSession.navigate({ kind: 'slide', hash });
  if (hash === '' || hash === '#' || hash === '#/' || !canOpen(hash))
    return openHome(options, signal);
  if (/^#\/((course|chapter|lesson|exercise|challenges?(?!\/[^?]))(?![\w-])|labs$)/.test(hash))
    return pageSession.navigate({ kind: 'course', hash });
  const library = /^#\/library\/?(?:\?(.*))?$/i.exec(hash);
  if (library !== null) {
    const values = new URLSearchParams(library[1]);
    const page = values.get('page');
    // Links from earlier releases name two library pages that are now in the course.
    if (page === 'lessons') return openHash('#/exercise', options, signal);
    if (page === 'challenges') return openHash('#/challenges', options, signal);
    return pageSession.navigate({
      kind: 'library',
      page,
      query: values.get('q') ?? '',
      section: values.get('section'),
      why: values.get('why'),
    });
  }
  const help = /^#\/help(?![\w-])(?:\/([\w-]+)(?:\/([\w-]+))?)?/.exec(hash.toLowerCase());
  if (help !== null)
    return pageSession.navigate({ kind: 'help', page: help[1] ?? 'index', anchor: help[2] ?? '' });
  const { openLink } = await import('./open-link.ts');
  if (!signal.aborted) return openLink(hash, options, signal);
};
