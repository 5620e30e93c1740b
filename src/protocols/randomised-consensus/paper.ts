import {
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  integerParameter,
} from '../../kit/internal.ts';
import { durableLinks } from '../families/agreement/durable-links.ts';

export const cite = citing(
  'Michael Ben-Or, Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols, 1983',
  {
    Bracha: 'Gabriel Bracha, Asynchronous Byzantine Agreement Protocols, 1987',
  },
);

export const parameters = defineParameters({
  algorithm: choiceParameter({
    label: 'Algorithm',
    explanation:
      'Ben-Or’s algorithm tolerates f crashes if n > 2f. Bracha’s adds reliable broadcast and validation to tolerate f Byzantine servers if n > 3f.',
    choices: { 'ben-or': 'Ben-Or (crashes)', bracha: 'Bracha (Byzantine faults)' },
  }),
  inputs: choiceParameter({
    label: 'Inputs',
    explanation: 'The bit with which each server starts.',
    choices: { split: 'First half 0, the rest 1', zeros: 'All 0', ones: 'All 1', random: 'Random' },
  }),
  coin: choiceParameter({
    label: 'Coin',
    explanation:
      'Local coins are independent. A common coin gives every server the same bit in a round.',
    choices: { local: 'Local', common: 'Common' },
  }),
  dealerSeed: integerParameter({
    label: 'Common coin seed',
    explanation: 'Selects the sequence of bits that a trusted dealer has given to all servers.',
    default: 1,
    range: [0, 1_000_000],
    needs: { coin: ['common'] },
  }),
  startAfter: durationParameter({
    label: 'Start delay',
    explanation:
      'A server starts round 1 after this time, or when it first hears from another server.',
    defaultMillis: 10,
    timing: 'fixed',
  }),
  ...durableLinks.parameters,
});

const section = '§3, protocol A';

export const rules = defineRules('randomised-consensus', cite, {
  majority: {
    title: 'Propose only a majority value',
    section,
    claim:
      'A server proposes a bit only if more than half of all servers reported it, so the proposals of a round never conflict.',
  },
  'decision-quorum': {
    title: 'Decide only on enough proposals',
    section,
    claim:
      'Deciding takes f + 1 proposals for a bit (2f + 1 in Bracha’s algorithm), so that every other server sees enough to adopt it.',
  },
  adopt: {
    title: 'Adopt a proposed bit',
    section,
    claim:
      'A server that sees a proposal for a bit (f + 1 in Bracha’s algorithm) adopts it, because another server may have decided it.',
  },
  toss: {
    title: 'Toss a coin',
    section,
    claim:
      'A server with no bit to adopt picks one at random. Without the rule it picks 0, and a scheduler can prevent a decision forever.',
  },
  'help-after-deciding': {
    title: 'Send one more round after deciding',
    section,
    claim:
      'A server that decides still sends its messages for the next round, which the others may need for a quorum.',
  },
  validate: {
    title: 'Validate messages',
    modes: { algorithm: ['bracha'] },
    section: 'Bracha correctness enforcement',
    claim:
      'In Bracha’s algorithm, a message counts only once n − f valid messages of the previous step could have made a correct server send it.',
  },
});
