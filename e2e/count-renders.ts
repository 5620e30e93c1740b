/** Counts the components that React renders, through the hook that it offers its developer tools. */
export const countRenders = () => {
  const PERFORMED_WORK = 1;
  const visit = (first) => {
    for (let fiber = first; fiber; fiber = fiber.sibling) {
      if (typeof fiber.type === 'function' && fiber.flags & PERFORMED_WORK) window.renders++;
      if (fiber.child !== fiber.alternate?.child) visit(fiber.child);
    }
  };
  window.renders = 0;
  window.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: (_, root) => visit(root.current),
  };
};
