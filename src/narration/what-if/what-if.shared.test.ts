import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { Run } from '../../sim/run/run.ts';
import { finalClaimsOf } from '../endings/final-state.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';
import { linkToTrial } from './link.ts';
import { planWhatIfTable } from './plan-table.ts';
import {
  decodeQuestion,
  FAULT_IDS,
  initialWhatIfQuestion,
  loadWhatIfTables,
  supportedFollowUpsOf,
  whatIfQuestionOf,
  whatIfRequestsOf,
} from './question.ts';
import { whatIfTableRequestOf } from './table.ts';

const cellsIn = ({ rows }) => rows.flatMap(({ cells }) => cells);

export const appliesTo = (protocol) => whatIfRequestsOf(protocol).request !== undefined;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'links a case to a run with the same question, setup and ending',
    { count: 3, cost: 5 },
    async (seeds) => {
      const { phases } = await loadNarrator(protocol);
      let roles = [];
      for (const seed of seeds) {
        const pick = (items, stride = 1) => items[(seed * stride) % items.length];
        const draft = {
          role: null,
          fault: FAULT_IDS[(4 * seed + protocol.id.length) % FAULT_IDS.length],
          sequel: pick(supportedFollowUpsOf(protocol)),
        };
        const request = whatIfTableRequestOf(
          protocol,
          { ...freePlayOf(protocol).scenario, seed: seed + 10 },
          draft,
        );
        const table = await planWhatIfTable(
          protocol,
          { ...request, question: { ...draft, role: pick(roles) ?? null } },
          1,
        );
        const { question } = table;
        roles = table.roles;
        if (table.rows.length === 0 && (roles.length === 0 || question.fault === 'lose')) continue;
        const { play, timing } = pick(
          cellsIn(table).flatMap(({ attempts }) => attempts),
          13,
        );
        const trial = play(timing);
        if (trial.isMoot) continue;
        const link = linkToTrial(protocol, table, trial);
        const { scenario } = await resolveLink(decodeLink(link), async () => protocol);
        expect(whatIfQuestionOf(scenario)).toEqual(question);
        expect(whatIfTableRequestOf(protocol, scenario, draft)).toEqual(request);

        const run = Run.start(protocol, scenario, { monitors: false });
        run.advanceTo(scenario.script.at(-1).atMicros);
        expect(run.interventions.filter(({ skipped }) => skipped)).toEqual([]);
        const { condition, fates } = finalClaimsOf(run, phases);
        for (const { text } of fates) expect(trial.text).toContain(text);
        for (const { kind, request: own, source } of episodeOfLastActionAt(run).stops.at(-1).ending
          .claims) {
          if (own) expect(fates.find((each) => each.request.id === own.id).kind).toBe(kind);
          else if (source === 'condition') expect(condition.kind).toBe(kind);
        }
      }
    },
  );

  if (protocol.freePlay?.loadTables === undefined) return;

  it('has the question that it opens with, and keeps a table when one of its cells is opened', async () => {
    const tables = await loadWhatIfTables(protocol);
    const ids = tables.questions.map(({ id }) => id);
    expect([undefined, ...ids]).toContain(initialWhatIfQuestion(protocol).id);
    for (const question of ids.map(decodeQuestion)) {
      const request = whatIfTableRequestOf(
        protocol,
        freePlayOf(protocol).scenario,
        question,
        tables,
      );
      const table = await planWhatIfTable(protocol, request, 1);
      const { play, timing } = table.rows[0].cells.at(-1).attempts[0];
      const link = linkToTrial(protocol, table, play(timing));
      const { scenario } = await resolveLink(decodeLink(link), async () => protocol);
      const again = whatIfTableRequestOf(protocol, scenario, whatIfQuestionOf(scenario), tables);
      expect(again).toEqual(request);
    }
  });
};
