/**
 * Runs in the page, and follows the shapes of messages until a number of them have arrived. Returns whether animations
 * moved them, and each time that one was off its link or went back along it.
 */
export const followMessages = async (count: number) => {
  const MAX_OFFSET_PIXELS = 60;
  const centreOf = (element: Element | null) => {
    const { x, y, width, height } = element?.getBoundingClientRect() ?? new DOMRect();
    return width === 0 ? null : { x: x + width / 2, y: y + height / 2 };
  };
  const reached = new Map<string, number>();
  const faults: string[] = [];
  let isAnimated = false;
  for (let flying: string[] = []; reached.size - flying.length < count; ) {
    await new Promise(requestAnimationFrame);
    // The frame's own scripts come first.
    await new Promise((resolve) => setTimeout(resolve));
    flying = [];
    for (const mark of document.querySelectorAll(
      '[data-message^="n"][data-message*=">n"][data-shape]',
    )) {
      const id = mark.getAttribute('data-message');
      const [from, to] = id
        .match(/n\d+/g)
        .map((node) => centreOf(document.querySelector(`[data-node="${node}"] > circle`)));
      const point = centreOf(mark.querySelector('circle'));
      if (reached.has(id) || point) flying.push(id);
      if (point === null) continue;
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const along = ((point.x - from.x) * dx + (point.y - from.y) * dy) / Math.hypot(dx, dy);
      const aside = ((point.x - from.x) * dy - (point.y - from.y) * dx) / Math.hypot(dx, dy);
      if (along < (reached.get(id) ?? 0) - 1)
        faults.push(`${id} went back from ${reached.get(id)} to ${along}`);
      if (Math.abs(aside) > MAX_OFFSET_PIXELS || along > Math.hypot(dx, dy))
        faults.push(`${id} left its link`);
      reached.set(id, along);
      isAnimated ||= mark.getAnimations().length > 0;
    }
  }
  return { isAnimated, faults };
};
