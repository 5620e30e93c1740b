/** Creates a `span` with a class and plain text. */
export const createSpan = (className = '', textContent = ''): HTMLSpanElement =>
  Object.assign(document.createElement('span'), { className, textContent });
