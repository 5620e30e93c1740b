import { finalStateOf } from '../../endings/final-state.ts';
import { hasTakenEffect } from '../../model/result.ts';
import { openCluster, sendRequest } from '../baseline.ts';
import { awaitLeader, type CaseRunPlan, type CaseSetup, leaderFirst } from './attempt.ts';
import { judgeEnding } from './judge.ts';
import { applyTiming } from './timing.ts';

/**
 * Plans two runs with a request after `count` crashes: one in which the leader is among the crashed servers, and one in
 * which it is not.
 */
export const planCrashes = ({
  adversary,
  count = 1,
  phases,
  protocol,
  request,
  scenario,
}: CaseSetup): readonly CaseRunPlan[] =>
  [true, false].map((crashesLeader) => ({
    timing: [],
    play(timing) {
      const run = openCluster(protocol, scenario);
      const faultAtMicros = run.nowMicros;
      const servers = leaderFirst(run);
      const crashed = crashesLeader ? servers.slice(0, count) : servers.slice(-count);
      for (const node of crashed) run.intervene({ kind: 'kill', node });
      adversary?.begin(run);
      applyTiming(run, timing);
      // In a protocol with a leader, stop the adversary's losses before the request, because a client gives up if it
      // finds no leader.
      if (protocol.needsLeader !== false) adversary?.end(run);
      awaitLeader(run, servers);
      sendRequest(run, request, 'c1', crashed);
      if (protocol.needsLeader === false) adversary?.end(run);
      const state = finalStateOf(run, phases);
      const played = { ...judgeEnding(state, crashed), faultAtMicros, scenario: run.scenario };
      if (played.outcome === 'damage') return played;
      // A proposal also counts as served if a rival value is decided, even if its client has stopped waiting.
      const isAvailable = state.fates.some(
        ({ result }) => result.reply === 'ok' || hasTakenEffect(result) || result.value !== null,
      );
      return isAvailable
        ? {
            ...played,
            outcome: 'done',
            label: 'Available',
            detail: '',
            tone: 'good',
            resultStyle: undefined,
          }
        : {
            ...played,
            outcome: 'blocked',
            label: 'Unavailable',
            detail: '',
            tone: 'caution',
            resultStyle: undefined,
          };
    },
  }));
