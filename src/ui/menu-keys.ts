/** Returns the button of a menu to which an arrow key, Home or End moves the focus. */
export const findButtonByKey = (menu: HTMLElement, key: string): HTMLElement | undefined => {
  const buttons = [...menu.querySelectorAll('button')];
  const from = buttons.findIndex((button) => button.matches(':focus'));
  const to = { ArrowDown: from + 1, ArrowUp: Math.max(from, 0) - 1, Home: 0, End: -1 }[key];
  return to === undefined ? undefined : buttons.at(to % buttons.length);
};

/** Returns the next button of a menu that starts with some lower-case text. A repeated letter visits each such button. */
export const findButtonByText = (menu: HTMLElement, text: string): HTMLElement | undefined => {
  const buttons = [...menu.querySelectorAll('button')];
  const from = buttons.findIndex((button) => button.matches(':focus'));
  const isOneLetter = new Set(text).size === 1;
  const prefix = isOneLetter ? text.charAt(0) : text;
  return [...buttons.slice(Math.max(0, from + Number(isOneLetter))), ...buttons].find(
    ({ textContent }) => textContent.toLowerCase().startsWith(prefix),
  );
};
