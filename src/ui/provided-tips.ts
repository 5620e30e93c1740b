/** A tooltip that a drawing computes when one of its marks is pointed at. */
export interface ProvidedTip {
  readonly element: Element;
  readonly text: string;
  readonly anchor: DOMRect;
}

type TipProvider = (
  target: Element,
  point: { readonly x: number; readonly y: number },
  isTouch: boolean,
) => ProvidedTip | null;

const TIP_REQUEST = 'tiprequest';

/** Answers for the tooltips inside an element, and returns the function that ends this. */
export const provideTips = (container: Element, provider: TipProvider): (() => void) => {
  const answer = (event: Event): void => {
    if (event instanceof CustomEvent) event.detail(provider);
  };
  container.addEventListener(TIP_REQUEST, answer);
  return () => container.removeEventListener(TIP_REQUEST, answer);
};

/** Returns the tooltip that a drawing provides under the pointer, if any. */
export const requestTip = ({
  clientX: x,
  clientY: y,
  pointerType,
  target,
}: PointerEvent): ProvidedTip | null => {
  if (!(target instanceof Element)) return null;
  let tip: ProvidedTip | null = null;
  const detail = (provider: TipProvider): void => {
    tip = provider(target, { x, y }, pointerType === 'touch');
  };
  target.dispatchEvent(new CustomEvent(TIP_REQUEST, { bubbles: true, detail }));
  return tip;
};
