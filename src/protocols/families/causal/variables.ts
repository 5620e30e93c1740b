import { type CopyState, type Phrase, show } from '../../../kit/internal.ts';
import { formatVersion } from './data-centres.ts';
import type { CheckState } from './dependency-checks.ts';
import type { VersionedWrite } from './store.ts';

/** Shows a write with its Lamport time. */
export const showVersioned = (write: VersionedWrite, state: CopyState): Phrase => [
  show.write(write, state),
  ` @${write.time}`,
];

/** Shows the latest version in each stream, which stands for the earlier ones too. */
export const showStreams = (times: ReadonlyMap<string, number>) =>
  show.map(times, (time, stream) => {
    // A stream's name is its origin, a space and the key, which may have spaces of its own.
    const space = stream.indexOf(' ');
    return formatVersion({ origin: stream.slice(0, space), key: stream.slice(space + 1), time });
  });

/** Reads the variables of the dependency checks. */
export const checkVariables = ({ blockedChecks, confirmed }: CheckState) => ({
  confirmed: showStreams(confirmed),
  blocked: show.map(blockedChecks, ({ from, version }) => `${formatVersion(version)} for ${from}`),
});
