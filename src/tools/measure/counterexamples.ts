import { existsSync, readFileSync } from 'node:fs';
import { findDecidingStepWithoutRule } from '../../narration/rules.ts';
import { counterexampleOf } from '../../scenario/stories/counterexample.ts';
import type { CounterexampleCaptions } from '../../session/story/rule-account.ts';
import { listCaptionsTrueWithoutRule } from '../../session/story/true-captions.ts';
import type { RuleScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';

/** A protocol's `teaching/without-rule.json`: by rule, captions by their time in milliseconds. */
type Written = Readonly<Record<string, Readonly<Record<string, string>>>>;

const readWritten = ({ id, rules }: Protocol): Written => {
  const file = new URL(`../../protocols/${id}/teaching/without-rule.json`, import.meta.url);
  const written: Written = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const unknown = Object.keys(written).find((rule) => rules.every((each) => each.id !== rule));
  if (unknown) throw new Error(`${id}'s without-rule.json names the unknown rule "${unknown}".`);
  return written;
};

/** Finds the captions that each rule's counterexample gains: those that stay true, and its deciding step, written or found. */
export const measureCounterexamples = (protocol: Protocol): CounterexampleCaptions => {
  const written = readWritten(protocol);
  const measure = (entry: RuleScenario) => {
    const scenario = counterexampleOf(protocol, entry);
    const own = written[entry.rule];
    const deciding = own
      ? Object.entries(own).map(([millis, text]) => ({
          atMicros: Math.round(Number(millis) * 1_000),
          text,
        }))
      : (findDecidingStepWithoutRule(protocol, scenario, entry.breaks) ?? []);
    const captions = listCaptionsTrueWithoutRule(protocol, entry).concat(deciding);
    const run = Run.start(protocol, scenario, { monitors: false });
    run.advanceTo(scenario.untilMicros);
    return {
      fingerprint: run.world.fingerprint(),
      captions: captions.sort((one, other) => one.atMicros - other.atMicros),
    };
  };
  return Object.fromEntries(
    (protocol.ruleScenarios?.() ?? []).map((entry) => [entry.rule, measure(entry)]),
  );
};
