/**
 * Avoids judging every request of a long run after each fault. A fault can change the result of any earlier request,
 * but it affects requests with the same result and holders in the same way.
 */
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { hasTakenEffect, judgeRequestResult } from '../model/result.ts';
import { keyReplacedByRequest } from './overwrites.ts';

/**
 * This many of the latest requests are judged again at the moment shown, which keeps their holders and sentences up to
 * date. A run with no more requests than this needs no sample.
 */
export const MAX_REJUDGED_REQUESTS = 50;
/** This many of the latest requests are in every sample. */
const LATEST_COUNT = 10;

/** The result of the last judgement of a request. */
interface Finding {
  /** A key that is equal for requests with the same result and holders. */
  readonly group: string;
  readonly status: string;
  /** True for a write whose value no other write has replaced. */
  readonly isCurrent: boolean;
}

const toFinding = ({ kind, request, result, source }: RequestFateClaim): Finding => {
  const { holders, isIncomplete, missing, reply } = result;
  const { harm, status } = judgeRequestResult(result);
  // Merge the running and crashed holders, so that a crash alone does not move a request to another group.
  const servers = holders && [...holders.running, ...holders.crashed].sort();
  const state = `${reply} ${status} ${harm} ${isIncomplete}`;
  return {
    group: `${state} ${request.operation.kind} ${source} ${kind} ${servers} ${missing}`,
    status: state,
    isCurrent: status === 'applied' && hasTakenEffect(result),
  };
};

/**
 * Judges a long run's requests by a sample: the latest requests, and the oldest and newest of each group with the same
 * result and holders. If either of those two has a new status, or they no longer agree, their whole group is judged.
 */
export class SampledRequestJudge {
  readonly #findings = new Map<OperationId, Finding>();

  /** Puts a request into the next sample. */
  include(id: OperationId): void {
    this.#findings.delete(id);
  }

  /** Puts every request into the next sample. */
  includeAll(): void {
    this.#findings.clear();
  }

  /**
   * Returns the fates of the requests that may have changed, in order.
   * @param judgeTogether judges some requests. It detects overwrites only among the requests that it is given
   */
  judge(
    requests: readonly OperationRecord[],
    judgeTogether: (requests: readonly OperationRecord[]) => readonly RequestFateClaim[],
  ): readonly RequestFateClaim[] {
    if (requests.length <= MAX_REJUDGED_REQUESTS) return judgeTogether(requests);
    const chosen = new Set(requests.slice(-LATEST_COUNT));
    const groups = new Map<string, OperationRecord[]>();
    for (const request of requests.slice(0, -LATEST_COUNT)) {
      const name = this.#findings.get(request.id)?.group;
      if (name === undefined) chosen.add(request);
      else if (!groups.get(name)?.push(request)) groups.set(name, [request]);
    }
    for (const group of groups.values()) for (const end of endsOf(group)) chosen.add(end);

    let fates = judgeTogether(this.#withCurrentWrites(requests, chosen));
    const found = new Map(fates.map((fate) => [fate.request.id, toFinding(fate)]));
    const doubted = [...groups.values()].flatMap((group) => this.#extend(group, found));
    const revived = new Set(
      fates.flatMap(({ request }) =>
        found.get(request.id)?.isCurrent && this.#findings.get(request.id)?.isCurrent === false
          ? (keyReplacedByRequest(request) ?? [])
          : [],
      ),
    );
    // A write that seems current again may have been replaced by one outside the sample.
    if (revived.size > 0)
      doubted.push(...requests.filter((each) => revived.has(keyReplacedByRequest(each) ?? '')));
    if (doubted.some(({ id }) => !found.has(id)))
      fates = judgeTogether(this.#withCurrentWrites(requests, new Set([...chosen, ...doubted])));
    for (const fate of fates) this.#findings.set(fate.request.id, toFinding(fate));
    return fates;
  }

  /**
   * If the oldest and newest request of a group still agree and keep their status, applies their finding to the whole
   * group. Otherwise returns the group's requests, which must all be judged.
   */
  #extend(
    group: readonly OperationRecord[],
    found: ReadonlyMap<OperationId, Finding>,
  ): readonly OperationRecord[] {
    const [oldest, newest] = endsOf(group).map(({ id }) => found.get(id));
    const before = group[0] && this.#findings.get(group[0].id);
    if (!oldest || oldest.group !== newest?.group || oldest.status !== before?.status) return group;
    if (oldest.group !== before.group) for (const { id } of group) this.#findings.set(id, oldest);
    return [];
  }

  /**
   * Adds the current write of each key that the chosen requests assign, since it may overwrite them or be overwritten
   * by them.
   */
  #withCurrentWrites(
    requests: readonly OperationRecord[],
    chosen: ReadonlySet<OperationRecord>,
  ): readonly OperationRecord[] {
    const keys = new Set([...chosen].flatMap((request) => keyReplacedByRequest(request) ?? []));
    return requests.filter(
      (each) =>
        chosen.has(each) ||
        (keys.has(keyReplacedByRequest(each) ?? '') && this.#findings.get(each.id)?.isCurrent),
    );
  }
}

const endsOf = <Item>(items: readonly Item[]): readonly Item[] => [
  ...items.slice(0, 1),
  ...items.slice(-1),
];
