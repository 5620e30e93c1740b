import type { Extension } from '@codemirror/state';
import { runGutterExtension } from './gutter.ts';
import { hangingIndent } from './hanging-indent.ts';
import { highlightField } from './highlight.ts';
import { stepMarksExtension } from './marks.ts';
import { pinnedLineExtension } from './pinned-line.ts';
import { runStateField } from './state.ts';
import { stateTokensExtension } from './tokens.ts';
import { userActivityExtension } from './user-activity.ts';

/** The editor extension that draws a run on its code. Pass the run to it with `showRunInEditor`. */
export const runViewExtension: Extension = [
  runStateField,
  stepMarksExtension,
  highlightField,
  stateTokensExtension,
  runGutterExtension,
  pinnedLineExtension,
  hangingIndent,
  userActivityExtension,
];
