import type { SubjectHandlers } from '../../figures/ShapeView.tsx';
import type { ShapeSubject } from '../../figures/shapes.ts';
import type { StageSelection } from '../../session/state.ts';
import type { Session } from '../../session/store.ts';
import { clusterSummaryOf } from '../../session/view/cluster-summary.ts';
import { copiesInFigureBox } from '../../session/view/hovered-box.ts';

const selectionOf = ({ message, nodes: [id] }: ShapeSubject): StageSelection | null => {
  if (message !== undefined) return { kind: 'message', id: message };
  return id === undefined ? null : { kind: 'node', id };
};

/** Returns the handlers that link a figure’s shapes to the stage. */
export const figureHandlersFor = (session: Session): SubjectHandlers => ({
  onHover: (subject) => {
    session.setHover(subject === null ? null : selectionOf(subject));
    const servers = clusterSummaryOf(session.store.getState())?.servers ?? [];
    const [entry] = subject?.entry === undefined ? [] : copiesInFigureBox(subject, servers);
    if (entry) session.setHoveredCopy(entry);
    else session.setHoveredText(subject?.text ?? null);
  },
  onSelect: (subject) => session.select(selectionOf(subject)),
});
