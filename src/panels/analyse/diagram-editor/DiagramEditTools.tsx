import type { MessageDiagram } from '../../../course/diagrams/diagram.ts';
import { applyEdit, type DiagramEditorState, undo } from '../../../course/diagrams/editor.ts';
import {
  addProcess,
  clearDiagram,
  cutAfter,
  removeEvent,
  removeMessages,
} from '../../../course/diagrams/edits.ts';
import { Button } from '../../../ui/Button.tsx';
import frame from '../../learn/course/Frame.module.css';

interface DiagramEditToolsProps {
  readonly state: DiagramEditorState;
  readonly onChange: (state: DiagramEditorState) => void;
}

/** The buttons that change the selected event or the whole diagram. */
export const DiagramEditTools = ({ state, onChange }: DiagramEditToolsProps) => {
  const { diagram, previous, selected } = state;
  const event = selected ?? '';
  const hasMessage = diagram.messages.some(({ from, to }) => from === event || to === event);
  const tools: readonly (readonly [
    label: string,
    status: string,
    isEnabled: boolean,
    edit: (diagram: MessageDiagram, event: string) => MessageDiagram,
  ])[] = [
    ['Cut after event', `The cut passes after ${event}.`, selected !== null, cutAfter],
    ['Delete event', `${event} deleted.`, selected !== null, removeEvent],
    ['Delete message', 'Message deleted.', hasMessage, removeMessages],
    ['Remove cut', 'Cut removed.', diagram.cut !== null, (before) => ({ ...before, cut: null })],
    ['Add process', 'Process added.', true, addProcess],
    ['Clear', 'Diagram cleared.', true, clearDiagram],
  ];
  return (
    <div className={frame['row']}>
      {tools.map(([label, status, isEnabled, edit]) => (
        <Button
          key={label}
          disabled={!isEnabled}
          onClick={() => onChange(applyEdit(state, status, (before) => edit(before, event)))}
        >
          {label}
        </Button>
      ))}
      <Button disabled={previous === null} onClick={() => onChange(undo(state))}>
        Undo
      </Button>
    </div>
  );
};
