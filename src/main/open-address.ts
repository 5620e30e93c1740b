import { FREE_PLAY } from '../protocols/free-play.ts';
import { readCustomSite } from '../sandbox/native/site.ts';
import { startRouter } from '../session/routing/address.ts';
import { standalone } from '../standalone/page.ts';
import { whenIdle } from '../ui/when-idle.ts';
import { loadForStage } from './steps.ts';
import { whenSession } from './waits.ts';

/** Registers the protocols that were added to this site with `--protocol`, and returns their IDs. */
const registerSiteProtocols = async (): Promise<readonly string[]> => {
  const site = readCustomSite();
  if (site === null) return [];
  const { startCustomProtocols } = await import('../panels/shell/update/custom-protocols.tsx');
  return (await startCustomProtocols(site)).map(({ id }) => id);
};

/** Registers the protocols from Write your own that an exported HTML file holds. */
const registerExportedSources = async (): Promise<void> => {
  if (!standalone?.sources?.length) return;
  const { registerSource } = await import('../sandbox/protocol/register.ts');
  for (const source of standalone.sources) registerSource(source);
};

/** Lets the page around this frame, such as a slide, control it. Messages wait until the code for them has loaded. */
const listenToHostPage = async (): Promise<void> => {
  const early: MessageEvent[] = [];
  const keep = (message: MessageEvent): void => void early.push(message);
  window.addEventListener('message', keep);
  const { connectHostPage } = await import('../session/page/host-page.ts');
  window.removeEventListener('message', keep);
  connectHostPage(window.parent, early);
};

/** Restores a student's work from the learning platform that runs this SCORM package. */
const connectToScorm = async (): Promise<void> => {
  const { connectScorm } = await import('../session/course/scorm-page.ts');
  await connectScorm().catch(reportError);
};

/** Reports scores to a SPLICE platform, if the page around this frame is one. */
const connectToSplice = async (hash: string): Promise<void> => {
  const { connectSpliceProtocol } = await import('../session/course/splice.ts');
  await connectSpliceProtocol(window.parent, hash);
};

/** Starts the router, and resolves when it has opened the first page. */
export const openAddress = async (): Promise<void> => {
  const isInFrame = window.parent !== window;
  const isScorm = 'scorm' in document.documentElement.dataset;
  if (isInFrame) void listenToHostPage();
  const [siteProtocol = 'raft'] = await registerSiteProtocols();
  await registerExportedSources();
  if (isScorm) await connectToScorm();
  const home = { protocol: standalone?.protocols[0] ?? siteProtocol, scenario: FREE_PLAY };
  // The router may rewrite the address.
  const { hash } = location;
  startRouter({ loadProtocol: loadForStage, home, whenIdle });
  if (isInFrame && !isScorm && standalone === undefined) void connectToSplice(hash);
  await whenSession(({ route }) => route.kind !== 'loading');
};
