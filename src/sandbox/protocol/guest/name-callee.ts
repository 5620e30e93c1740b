/** The column is that of the call's opening parenthesis. */
const FIRST_FRAME = /^\s*at .*?\bmodule\.js:(\d+):(\d+)/;

/** Completes QuickJS's "not a function" with the name that was called, as other engines do, and returns the error. */
export const nameCallee = (error: unknown, readCode: () => string): unknown => {
  if (!(error instanceof TypeError) || error.message !== 'not a function') return error;
  const [, line, column] = FIRST_FRAME.exec(error.stack ?? '') ?? [];
  const text = [...(readCode().split('\n')[Number(line) - 1] ?? '')].slice(0, Number(column));
  const [, callee] = /\.?([\w$][\w$.]*)\s*\($/.exec(text.slice(-100).join('')) ?? [];
  return callee ? Object.assign(error, { message: `${callee} is not a function` }) : error;
};
