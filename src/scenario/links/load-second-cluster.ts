import { isFreePlay } from '../../protocols/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { PREPARED_PAIRS } from '../prepared-pairs.ts';
import { decodeLink } from './link.ts';
import { linkNotices } from './link-notices.ts';
import { type LinkFailure, linkFailure } from './link-problem.ts';
import { resolveLink } from './resolve-link.ts';
import type { SecondCluster } from './second-cluster-link.ts';

interface LinkedSecondCluster {
  readonly kind: 'partner';
  readonly secondCluster: SecondCluster;
  readonly notices: readonly string[];
}

/** Loads the second cluster of a normalised link whose first has the scenario `basis`. */
export const loadSecondCluster = async (
  hash: string,
  basis: Scenario,
  loadProtocol: (id: string) => Promise<Protocol | null>,
): Promise<LinkedSecondCluster | LinkFailure> => {
  const query = new URLSearchParams(hash.split('?')[1]);
  const path = query.get('with') ?? '';
  const address = `#/${path}?t=0`;
  const link = decodeLink(address);
  if (link.kind === 'problem' && path !== '') return link;
  const resolved = link.kind === 'scenario' ? await resolveLink(link, loadProtocol) : null;
  if (resolved === null || resolved.kind === 'empty')
    return linkFailure(
      'truncated',
      'This link lacks its second cluster. Copy the whole link and try again.',
    );
  if (resolved.kind === 'problem') return resolved;
  const { protocol, scenario } = resolved;
  const opposite = (query.get('opposite') ?? '').split('.').map((number) => `n${number}`);
  const servers = serverIds({ ...basis, nodes: opposite.length });
  if (
    opposite.length > Math.min(basis.nodes, scenario.nodes) ||
    !servers.every((id) => opposite.includes(id))
  )
    return linkFailure(
      'garbled',
      'This link is damaged: its parameter “opposite” must list each server once, as in 2.3.1.',
    );
  if (![basis, scenario].every(isFreePlay))
    return linkFailure(
      'invalid',
      'This link cannot be opened: only free play takes a second cluster.',
    );
  const prepared = PREPARED_PAIRS.find(({ id }) => id === query.get('pair'));
  return {
    kind: 'partner',
    secondCluster: { protocol, scenario, opposite, basis, prepared },
    notices: linkNotices(address, link, resolved),
  };
};
