import { isFreePlay } from '../../protocols/free-play.ts';
import { arrangeToolbar } from '../../session/actions/arrange-tools.ts';
import { isServerLeftToClient, routeRequest } from '../../session/actions/request-routing.ts';
import type { SessionState } from '../../session/state.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { StageViewModel } from '../stage-view.ts';
import { quorumSystemToShow } from '../structure.ts';
import { stageViewModelOf } from '../use-stage.ts';

/**
 * For each playback mode, the most servers for which the next request's target is computed. Routing a request looks at
 * every link, which takes too long in a larger cluster.
 */
const MAX_SERVERS = { playing: 12, scrubbing: 12, paused: 30 } as const;

/** The client that would send the next request, and the server that would receive it. */
interface Contact {
  readonly client: NodeId | null;
  readonly server: NodeId | null;
}

const NOBODY: Contact = { client: null, server: null };

const findContact = ({ mode, run, selection }: SessionState, view: StageViewModel): Contact => {
  if (!run || !isFreePlay(run.scenario) || view.nodes.size > MAX_SERVERS[mode]) return NOBODY;
  const waiting = [...view.clients.values()].find((it) => it.waitingSinceMicros !== null);
  if (waiting) return { client: null, server: waiting.server };
  const [named] = arrangeToolbar(run).buttons;
  const id = selection?.kind === 'node' ? selection.id : '';
  const isRunning = (view.nodes.get(id)?.status ?? 'down') !== 'down';
  const asked = { client: view.clients.has(id) ? id : null, server: isRunning ? id : null };
  const route = named && routeRequest(run, asked, named.kind);
  if (named && isServerLeftToClient(run, asked, named.kind)) return NOBODY;
  return route?.kind === 'asks' ? { client: route.client, server: route.to } : NOBODY;
};

const contacts = new WeakMap<SessionState, Contact>();

const contactOf = (state: SessionState): Contact => {
  const view = stageViewModelOf(state);
  const contact = contacts.get(state) ?? (view ? findContact(state, view) : NOBODY);
  contacts.set(state, contact);
  return contact;
};

/**
 * Returns the server to which this client would send a request if the toolbar's first button were pressed now, in free
 * play. Null if the request would not come from this client.
 */
export const serverForNextRequestOf = (state: SessionState, id: NodeId): NodeId | null => {
  const { client, server } = contactOf(state);
  return client === id ? server : null;
};

/**
 * Returns the role that a server will take when it receives the next request, such as `Coordinator`. Empty if the
 * request goes elsewhere, or if some server already leads or has that role.
 */
const contactRoleOf = (state: SessionState, id: NodeId): string => {
  const role = state.run?.protocol.contactRole;
  if (role === undefined || contactOf(state).server !== id) return '';
  const view = stageViewModelOf(state);
  return view?.summary.servers.some(
    ({ description, id: other }) =>
      description.leads || description.role === role || view.labels.get(other)?.role === role,
  )
    ? ''
    : role;
};

/** Returns the role that a server will play in the next request, if its state does not show one yet. */
export const roleInNextRequestOf = (state: SessionState, id: NodeId): string => {
  const view = stageViewModelOf(state);
  const structure = state.run && view && quorumSystemToShow(state.run, view);
  return contactRoleOf(state, id) || (structure?.roleOf?.(id) ?? '');
};
