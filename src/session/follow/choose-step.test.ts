import { describe, expect, it } from 'vitest';
import { captionOfStop, nextStopTimeMicros } from '../../narration/index.ts';
import { createVariableReader } from '../../narration/variables.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import { Draws } from '../../sim/data/draws.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { restartLastCrashed } from '../actions/commands.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openByHand, takeRandomMove } from '../testing/moves-by-hand.ts';
import { openFreePlay, type TestFreePlaySession } from '../testing/open-free-play.ts';
import { exampleMachineSource } from '../user-protocol/short-machine-sources.ts';
import { createStepChooser } from './choose-step.ts';

const MACHINES = ['raft-election', 'two-phase-commit', 'primary-backup', 'abd'];

const shownIn = ({ run }: TestFreePlaySession, server: string | null = null): EventRecord | null =>
  createStepChooser(run(), createVariableReader(run().protocol), server).choose({
    isPlaying: false,
    hasAside: false,
  });

const statesIn = (state): string => JSON.stringify(state?.context.stateValue ?? state?.value);

/** Checks the shown step against the words of the caption's first sentence. Returns whether those name a step. */
const checkCaption = (play: TestFreePlaySession): boolean => {
  const stop = play.stop();
  if (stop === null) return false;
  const caption = captionOfStop(stop, play.run());
  const step = shownIn(play);
  const { interventions, operations } = play.run();
  const isReplyNew = operations.some(
    ({ completedByEvent }) => completedByEvent > interventions.at(-1)?.index,
  );
  const [, elected] = /arrive\. (n\d) is elected/.exec(caption) ?? [];
  const where = `${caption} (event ${step?.index})`;
  const [, movers, from, to] =
    /^(n\d(?:(?:,| and) n\d)*) (?:goes|go) from “(?:\w+\.)*(\w+)” to “(?:\w+\.)*(\w+)”/.exec(
      caption,
    ) ?? [];
  const [, receiver, type, sender] = /^(n\d) receives “(\w+).*?” from (\w+)\./.exec(caption) ?? [];
  const [, timed] = /^(n\d)’s [^.]* fires\./.exec(caption) ?? [];
  if (movers) {
    expect(movers, where).toContain(step.node);
    expect(statesIn(step.before), where).toContain(`"${from}"`);
    expect(statesIn(step.after), where).toContain(`"${to}"`);
  } else if (receiver) {
    expect(step, where).toMatchObject({ node: receiver, message: { from: sender } });
    if (sender.startsWith('n')) expect(step.message.message.type, where).toBe(type);
  } else if (timed) expect(step, where).toMatchObject({ node: timed, kind: 'timer' });
  else if (elected) expect([step.node, statesIn(step.after)], where).toEqual([elected, '"leader"']);
  else if (
    isReplyNew &&
    /^Your request[^.]* (acknowledged|refused)|arrive\. c\d’s request[^.]* succeeds/.test(caption)
  )
    expect(
      step.effects.map(({ kind }) => kind),
      where,
    ).toContain('reply');
  else if (/^n\d crashes\./.test(caption)) expect(step, where).toBeNull();
  else return false;
  return true;
};

describe.each(MACHINES)('%s', (name) => {
  const load = () => loadSource(exampleMachineSource(name));

  it.each([1, 2])('shows the caption’s step at every stop of Next, with seed %i', async (seed) => {
    const play = await openFreePlay(await load(), undefined, { seed });
    const { run, session } = play;
    const draws = new Draws(seed, name);
    let checked = 0;
    for (const act of [
      () => {},
      () => sendMainRequest(play),
      () => session.intervene({ kind: 'kill', node: draws.oneOf(['n1', 'n2', 'n3']) }),
      () => sendMainRequest(play),
      () => restartLastCrashed(session),
    ]) {
      act();
      if (play.stop()?.action) checked += Number(checkCaption(play));
      for (let count = 0; count < 8 && nextStopTimeMicros(run()) !== null; count++) {
        play.next();
        checked += Number(checkCaption(play));
      }
    }
    expect(checked).toBeGreaterThan(1);
  });

  it.each([1, 2])(
    'shows the caption’s step after every move by hand, with seed %i',
    async (seed) => {
      const play = await openByHand(await load(), { seed });
      const draws = new Draws(seed, name);
      let checked = 0;
      for (let count = 0; count < 25; count++) {
        takeRandomMove(play, draws);
        play.settle();
        checked += Number(checkCaption(play));
      }
      expect(checked).toBeGreaterThan(3);
    },
  );
});

it('shows a selected server’s latest step after a partition, and its crash', async () => {
  const play = await openFreePlay(await loadSource(exampleMachineSource('raft-election')));
  play.follow();
  const latest = [...play.run().records.between(0, play.run().eventCount)].findLast(
    ({ kind, node }) => node === 'n2' && kind !== 'diskDone',
  );
  play.session.intervene({ kind: 'partition', groups: [['n1'], ['n2', 'n3']] });
  expect([shownIn(play), shownIn(play, 'n2').index]).toEqual([null, latest.index]);
  play.session.intervene({ kind: 'kill', node: 'n2' });
  expect(shownIn(play, 'n2').entry.intervention.kind).toBe('kill');
});
