/** Focuses an element when it appears, if passed as its `ref`. */
export const focus = (element: HTMLElement | null): void => element?.focus();
