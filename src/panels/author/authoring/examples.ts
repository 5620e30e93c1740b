import { builtInChallenges } from '../../../course/challenges/entries.ts';

/** Starting points for the text editor, by name. */
export const storyTextExamples: Readonly<Record<string, string>> = {
  'Story with captions': `# A leader crashes (ends 3 s)
on raft
with nodes 3, seed 1
1 s    "The cluster has elected a leader."
1.1 s  crash leader  "The leader crashes, so its heartbeats stop."
2 s    restart crashed  "A new leader has been elected. The old one returns as a follower."
`,
  'Story with a question': `# A write without a majority (ends 5 s)
on raft
with nodes 3, seed 1
1 s    crash n2 n3, c1 put x=1  "Two of the three servers crash, and a client sends a write."
       // The run computes the answer. "option 2" would fix it instead.
       question "Does the write succeed?" outcome c1 1
       - "Yes" is ok -> "Not quite. A commit needs two of the three servers."
       - "No" is "no answer" -> "Correct. One server is not a majority."
4.5 s  "The write has not committed."
`,
  Challenge: builtInChallenges.find(({ id }) => id === 'lost-write')?.text ?? '',
};
