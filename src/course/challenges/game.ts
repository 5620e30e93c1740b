import { limits } from '../../scenario/schema/schema.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Challenge, ChallengeMove } from '../../sim/scenario/challenge.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { omitFields, STORY_GROUPS } from '../../sim/scenario/fields.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { advanceTo, settle, stepToNextEvent } from './advance.ts';
import { type ConditionResult, checkConditions } from './conditions.ts';
import {
  formatMove,
  isApplicable,
  isIntervention,
  parseMove,
  permits,
  resolveMessage,
} from './moves.ts';

/** A move that has been made. */
interface Turn {
  readonly text: string;
  /** The index of the allowance that it used, or null if it was free. */
  readonly allowance: number | null;
  /** The number of events before it. */
  readonly fromEvent: number;
  /** The time at which it ended. */
  readonly toMicros: Micros;
}

/** One attempt at a challenge. It only moves forward; undoing replays the earlier moves in a new game. */
export class Game {
  readonly challenge: Challenge;
  readonly run: Run;
  /** The time at which the player takes over. */
  readonly startMicros: Micros;
  /** The number of events before then. */
  readonly startEvent: number;
  readonly deadlineMicros: Micros;
  readonly #turns: Turn[] = [];
  #conditions: readonly ConditionResult[];

  /** Runs the scenario until the player takes over. Throws a ScenarioError if it cannot be run. */
  constructor(protocol: Protocol, scenario: Scenario) {
    const { afterwards, challenge } = scenario;
    const setup = { ...omitFields(scenario, ...STORY_GROUPS), ...(afterwards && { afterwards }) };
    if (challenge === undefined)
      throw new ScenarioError({
        problem: 'wrong-state',
        what: 'This scenario is not a challenge.',
        remedy: 'Set a goal first.',
      });
    this.challenge = challenge;
    this.deadlineMicros = Math.min(challenge.untilMicros ?? setup.untilMicros, setup.untilMicros);
    this.run = Run.start(protocol, setup);
    advanceTo(this.run, challenge.fromMicros ?? 0);
    settle(this.run);
    this.startMicros = this.run.nowMicros;
    this.startEvent = this.run.eventCount;
    this.#conditions = checkConditions(this.run, challenge.conditions);
  }

  /** The moves so far, in the form that links and submissions store. */
  get moves(): readonly string[] {
    return this.#turns.map(({ text }) => text);
  }

  /** The number of moves that count towards par. */
  get moveCount(): number {
    return this.#turns.filter(({ allowance }) => allowance !== null).length;
  }

  get conditions(): readonly ConditionResult[] {
    return this.#conditions;
  }

  get status(): 'playing' | 'won' | 'lost' {
    const hasEnded = this.run.nowMicros >= this.run.scenario.untilMicros;
    const isMet = this.#conditions.length > 0 && this.#conditions.every((each) => each.isMet);
    if (isMet && (hasEnded || !this.challenge.isJudgedAtEnd)) return 'won';
    return hasEnded ? 'lost' : 'playing';
  }

  /** Whether the only move left is to run to the end. */
  get isOutOfTime(): boolean {
    return this.run.nowMicros >= this.deadlineMicros || this.#turns.length >= limits.moves - 1;
  }

  /** Returns how often an allowance can still be used, by default after all the moves. */
  remaining(index: number, position = this.#turns.length): number {
    const limit = this.challenge.allowances[index]?.limit ?? Number.POSITIVE_INFINITY;
    return limit - this.#turns.slice(0, position).filter((turn) => turn.allowance === index).length;
  }

  /** Returns the number of moves that had ended by a time. */
  positionAt(micros: Micros): number {
    return this.#turns.filter(({ toMicros }) => toMicros <= micros).length;
  }

  /** Returns the first event of the move that led to a time. Past the last move, that is the next one. */
  firstEventOfMoveAt(micros: Micros): number {
    if (micros < this.startMicros) return 0;
    if (micros > this.run.nowMicros) return this.run.eventCount;
    const position = this.positionAt(micros);
    const last = this.#turns[position - 1];
    return (last?.toMicros === micros ? last : this.#turns[position])?.fromEvent ?? 0;
  }

  /** Makes a move and returns null, or returns why it is refused. Throws a ScenarioError if the run fails. */
  play(text: string): string | null {
    const move = parseMove(this.run.protocol, text);
    if (move === null) return 'This is not a move.';
    if (this.status !== 'playing') return 'The attempt is over.';
    if (this.isOutOfTime && move.kind !== 'finish') return 'The time for moves is over.';
    const refusal = isIntervention(move)
      ? this.#intervene(resolveMessage(this.run.world, move))
      : this.#passTime(move);
    if (refusal === null) this.#conditions = checkConditions(this.run, this.challenge.conditions);
    return refusal;
  }

  #intervene(action: Intervention): string | null {
    const { world } = this.run;
    if ('message' in action && world.message(action.message) === null)
      return 'That message is not in flight.';
    const covering = this.challenge.allowances.flatMap((each, index) =>
      permits(world, each, action) ? index : [],
    );
    if (covering.length === 0) return 'This challenge does not allow that move.';
    const allowance = covering.find((index) => this.remaining(index) > 0);
    if (allowance === undefined) return 'No moves of that kind are left.';
    if (!isApplicable(world, action)) return 'That move is not possible now.';
    const text = formatMove(world, action);
    const fromEvent = this.run.eventCount;
    this.run.intervene(action);
    settle(this.run);
    this.#turns.push({ text, allowance, fromEvent, toMicros: this.run.nowMicros });
    return null;
  }

  #passTime(move: Exclude<ChallengeMove, Intervention>): string | null {
    const { run, deadlineMicros } = this;
    const fromEvent = run.eventCount;
    if (move.kind === 'finish') {
      if (run.world.isHolding) run.intervene({ kind: 'release' });
      advanceTo(run, run.scenario.untilMicros);
    } else if (run.world.isHolding) return 'Messages are held, so choose the next one to deliver.';
    else if (move.kind === 'step') stepToNextEvent(run, deadlineMicros);
    else advanceTo(run, Math.min(deadlineMicros, run.nowMicros + move.forMicros));
    const text = formatMove(run.world, move);
    this.#turns.push({ text, allowance: null, fromEvent, toMicros: run.nowMicros });
    return null;
  }
}
