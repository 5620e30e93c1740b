import type { Extension } from '@codemirror/state';
import { runGutter } from './gutter.ts';
import { hangingIndent } from './hanging-indent.ts';
import { stepMarks } from './marks.ts';
import { pinnedLine } from './pinned-line.ts';
import { runField } from './state.ts';
import { stateTokens } from './tokens.ts';
import { userActivity } from './user-activity.ts';

/** The editor extension that draws a run on its code. Pass the run to it with `showRun`. */
export const runView: Extension = [
  runField,
  stepMarks,
  stateTokens,
  runGutter,
  pinnedLine,
  hangingIndent,
  userActivity,
];
