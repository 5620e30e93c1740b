import { inFile, type PlantedFault } from './fault.ts';

const inNarration = (file: string, test: string) =>
  inFile(`src/narration/${file}.ts`, `src/narration/${test}.test`);

const result = inNarration('model/result', 'endings/tones');
const summary = inNarration('endings/summary', 'endings/tones');
const headline = inNarration('model/harm', 'endings/headline');
const rows = inNarration('model/report', 'endings/headline');
const report = inNarration('model/report', 'endings/tones');
const subjects = inNarration('model/subjects', 'stops/subjects');
const anchor = inNarration('replay/anchor', 'replay/anchor');
const controls = inFile('src/session/page/step-key.ts', 'src/session/page/blank-screen');
const owner = inFile('src/workers/owner.ts', 'src/workers/owner');
const pool = inFile('src/workers/pool.ts', 'src/workers/pool');
const job = inFile('src/workers/job.ts', 'src/panels/common/use-job');

/** Mutations of results, stops and replays, and of the workers that compute them. */
export const narrationFaults: readonly PlantedFault[] = [
  report('a lost, acknowledged update is green', "LOSS = { tone: 'bad'", "LOSS = { tone: 'good'"),
  result('an acknowledged write may be discarded', "reply === 'ok' ? 'damage' : null", 'null'),
  result('a write that only crashed servers hold is safe', "return 'at-risk'", 'return null'),
  summary('a good result hides a violation', 'const broken = violation ??', 'const broken ='),
  headline(
    'a headline puts the latest request before damage',
    ' reportsLastingHarm(claim),',
    ' false,',
  ),
  rows('a request is blocked as soon as it is sent', 'isUnderWay &&', 'false &&'),
  subjects('a step that sends nothing has no message', ', messagesDeliveredBy(records)]', ']'),
  anchor('a replay acts at the first occurrence of a phase', '    .at(-1);', '    .at(0);'),
  anchor(
    'a replayed action slips into the next phase',
    'POSITIVE_INFINITY) - 1',
    'POSITIVE_INFINITY)',
  ),
  controls(
    'Next on a blank screen also steps',
    'else if (view !== null ||',
    'if (view !== null ||',
  ),
  owner('replaced work delivers its value', 'if (!signal.aborted) apply', 'apply'),
  owner('replaced work reports its error', 'if (!signal.aborted) fail', 'fail'),
  pool('a failed task goes unreported', '.catch(reject)', '.catch(finish)'),
  job('cancelling leaves workers running', 'for (const worker of workers) worker.stop();', ''),
];
