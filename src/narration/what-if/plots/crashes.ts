import { finalClaimsOf } from '../../endings/final-state.ts';
import { hasTakenEffect } from '../../model/result.ts';
import { sendRequest, startIdleCluster } from '../baseline.ts';
import {
  awaitLeader,
  type CaseRunPlan,
  serversWithLeaderFirst,
  type WhatIfCaseSetup,
} from './attempt.ts';
import { judgeCaseRun } from './judge.ts';
import { applySlowLinkPlan } from './timing.ts';

/**
 * Plans two runs with a request after `count` crashes: one in which the leader is among the crashed servers, and one in
 * which it is not.
 */
export const planRequestAfterCrashes = ({
  adversary,
  count = 1,
  phases,
  protocol,
  request,
  scenario,
}: WhatIfCaseSetup): readonly CaseRunPlan[] =>
  [true, false].map((crashesLeader) => ({
    timing: [],
    play(timing) {
      const run = startIdleCluster(protocol, scenario);
      const faultAtMicros = run.nowMicros;
      const servers = serversWithLeaderFirst(run);
      const crashed = crashesLeader ? servers.slice(0, count) : servers.slice(-count);
      for (const node of crashed) run.intervene({ kind: 'kill', node });
      adversary?.begin(run);
      applySlowLinkPlan(run, timing);
      // In a protocol with a leader, stop the adversary's losses before the request, because a client gives up if it
      // finds no leader.
      if (protocol.needsLeader !== false) adversary?.end(run);
      awaitLeader(run, servers);
      sendRequest(run, request, 'c1', crashed);
      if (protocol.needsLeader === false) adversary?.end(run);
      const state = finalClaimsOf(run, phases);
      const played = { ...judgeCaseRun(state, crashed), faultAtMicros, scenario: run.scenario };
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
