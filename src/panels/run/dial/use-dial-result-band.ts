import { useMemo } from 'react';
import {
  type DialResultZone,
  type DialTrialResults,
  type DialTrialsRequest,
  type DialWorkerApi,
  dialResultZonesOf,
  dialTrialsRequestOf,
  type NetworkFaultDial,
} from '../../../narration/dial.ts';
import { loadNarrator } from '../../../narration/index.ts';
import { useSession } from '../../../session/store.ts';
import { LoadCache } from '../../../sim/data/load-cache.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { LongComputation } from '../../../workers/job.ts';
import { backgroundQueue } from '../../../workers/queue.ts';
import { useJob } from '../../common/use-job.ts';

/**
 * The band along the network dial, whose zones show what happens to a request at each level of delay or loss. `isWhole`
 * is true once sampling has ended; if there are then no zones, the band is omitted.
 */
export interface DialResultBand {
  readonly zones: readonly DialResultZone[];
  readonly isWhole: boolean;
}

interface BandInput {
  readonly protocol: Protocol;
  readonly request: DialTrialsRequest;
}

/**
 * Caches the finished trials of each band request. The queue runs one task at a time, so several slides with the same
 * band sample it only once.
 */
const samples = new LoadCache<Protocol, Map<string, DialTrialResults>>();

const fillBand: LongComputation<
  BandInput,
  Pick<DialResultBand, 'zones'> & { readonly dial: NetworkFaultDial },
  readonly DialResultZone[]
> = async ({ protocol, request }, { previous, report, signal }) => {
  const { dial } = request;
  // Keep showing the previous zones, dimmed, so that the user sees how a change such as longer timeouts moves them.
  if (previous && isSameValue(previous.dial, dial)) report(previous);
  // The zones' labels come from the protocol's narrator, so load it first.
  await loadNarrator(protocol);
  const known = samples.entries.get(protocol) ?? new Map<string, DialTrialResults>();
  samples.entries.set(protocol, known);
  const key = JSON.stringify(request);
  const trials = await backgroundQueue.add<DialWorkerApi, DialTrialResults>(
    'requested',
    signal,
    async (worker) => {
      const sample =
        known.get(key) ??
        (await worker.call('fillDial', request, (some) =>
          report({ dial, zones: dialResultZonesOf(protocol, request, some) }),
        ));
      known.set(key, sample);
      return sample;
    },
  );
  return dialResultZonesOf(protocol, request, trials);
};

/** Returns the band for a network dial, which is sampled in the background. If `dial` is null, the band is empty. */
export const useDialResultBand = (dial: NetworkFaultDial | null): DialResultBand => {
  const protocol = useSession(({ run }) => run?.protocol);
  const json = useSession(({ run }) => {
    const request = run && dial && dialTrialsRequestOf(run, dial);
    return request ? JSON.stringify(request) : undefined;
  });
  const input = useMemo(
    (): BandInput | undefined =>
      protocol && json ? { protocol, request: JSON.parse(json) } : undefined,
    [json, protocol],
  );
  // If the trials fail, the dial works without its band.
  const { progress, result = [], status } = useJob(fillBand, input, { isSearch: true });
  const isWhole = status !== 'running';
  return { isWhole, zones: isWhole ? result : (progress?.zones ?? []) };
};
