import { useEffect, useMemo, useState } from 'react';
import { cutSizesOf } from '../../../course/diagrams/diagram.ts';
import { type DiagramEditorState, openFile, typeText } from '../../../course/diagrams/editor.ts';
import { describeDiagram } from '../../../course/diagrams/notation.ts';
import { drawDiagram, stampEvents } from '../../../course/diagrams/run-diagram.ts';
import { describeFigure } from '../../../figures/describe.ts';
import { layoutFigure } from '../../../figures/layout.ts';
import { judgeCut } from '../../../protocols/messages/properties/events.ts';
import { Status } from '../../../ui/Status.tsx';
import { CoursePageFrame, ProblemMessage } from '../../learn/course/CoursePageFrame.tsx';
import frame from '../../learn/course/Frame.module.css';
import { LibraryNavigation } from '../../shell/top-bar/LibraryNavigation.tsx';
import { PictureDownloadButtons } from '../typed-problem/PictureView.tsx';
import { ProblemPageFrame } from '../typed-problem/ProblemPageFrame.tsx';
import { useLinksToCurrentPage } from '../typed-problem/use-problem.ts';
import { DiagramActionsCard } from './DiagramActionsCard.tsx';
import { DiagramAnswers } from './DiagramAnswers.tsx';
import styles from './DiagramEditor.module.css';
import { DiagramEditorCanvas } from './DiagramEditorCanvas.tsx';
import { DiagramEditTools } from './DiagramEditTools.tsx';
import {
  openDiagramFromAddress,
  storeDiagramChange,
  typedProblemOfDiagram,
} from './diagram-link.ts';
import { useDroppedDiagram } from './dropped-diagram.ts';

const TITLE = 'Message diagram';
const NO_CLOCKS = { hasLamport: false, hasVectors: false };
const CLOCKS = { hasLamport: 'Lamport timestamps', hasVectors: 'Vector timestamps' } as const;

/** The editor of message diagrams. The address always holds the text and the last valid diagram. */
export const DiagramPage = ({ hash }: { readonly hash: string }) => {
  const [view, setView] = useState(() => openDiagramFromAddress(hash));
  useLinksToCurrentPage('diagram', (address) => setView(openDiagramFromAddress(address)));
  const { hidesAnswer, state } = view;
  const [clocks, setShown] = useState({ hasLamport: true, hasVectors: true });
  const shown = hidesAnswer ? NO_CLOCKS : clocks;
  const { diagram, ignored, textProblem } = state;
  const change = (next: DiagramEditorState, hides = hidesAnswer): void => {
    const changed = { state: next, hidesAnswer: hides };
    setView(changed);
    storeDiagramChange(state, changed);
  };
  const dropped = useDroppedDiagram(({ text }) => text);
  useEffect(() => {
    if (dropped === null) return;
    useDroppedDiagram.setState({ text: null });
    change(openFile(state, dropped));
  });
  const events = useMemo(() => stampEvents(diagram), [diagram]);
  // With both kinds of timestamp hidden, the diagram serves as a question. It then also hides whether the cut is
  // consistent.
  const isSolved = shown.hasLamport || shown.hasVectors;
  const drawing = useMemo(
    () => drawDiagram(diagram, events, { ...shown, marksOrphans: isSolved }),
    [diagram, events, shown, isSolved],
  );
  const cut = cutSizesOf(diagram);
  const notes = cut === null || !isSolved ? [] : [judgeCut(events, cut).sentence];
  const figure = { title: TITLE, diagrams: [drawing], notes };
  return (
    <CoursePageFrame
      title={TITLE}
      help="formats/typed-diagrams"
      navigation={<LibraryNavigation current="diagram" />}
    >
      <h1>{TITLE}</h1>
      <div className={frame['card']}>
        <p className={frame['note']}>
          List each process’s events in order, then the messages. A cut names the last event inside
          it at each process. Clocks start at zero, unless you add a line such as “start: P1 = 7”.
        </p>
        <ProblemPageFrame
          page="diagram"
          label="Diagram as text"
          problem={typedProblemOfDiagram(view)}
          onChange={({ hidesAnswer: hides = false, text }) =>
            change(text === state.text ? state : typeText(state, text), hides)
          }
          reading={
            textProblem === null
              ? { sentences: describeDiagram(diagram), ignored }
              : { sentence: textProblem }
          }
        >
          <p className={frame['note']}>
            Click a line to add an event. To add a message, drag from one line to another, or choose
            its send and then its receipt. With the keyboard, use the arrow keys and Enter.
          </p>
          <DiagramEditorCanvas drawing={drawing} state={state} onChange={change} />
          <Status className={styles['status']}>{[state.status, ...notes].join(' ')}</Status>
          <ProblemMessage text={state.editProblem} />
          <DiagramEditTools state={state} onChange={change} />
          <div className={frame['row']}>
            {(['hasLamport', 'hasVectors'] as const).map((clock) => (
              <label key={clock} className={frame['row']}>
                <input
                  type="checkbox"
                  checked={shown[clock]}
                  disabled={hidesAnswer}
                  onChange={({ target }) => setShown({ ...shown, [clock]: target.checked })}
                />
                {CLOCKS[clock]}
              </label>
            ))}
          </div>
          <PictureDownloadButtons
            picture={{
              title: TITLE,
              description: describeFigure(figure),
              layOut: (space) => layoutFigure(figure, space),
            }}
          />
        </ProblemPageFrame>
      </div>
      <div className={styles['halves']}>
        {!hidesAnswer && <DiagramAnswers diagram={diagram} events={events} />}
        <DiagramActionsCard diagram={diagram} title={TITLE} />
      </div>
    </CoursePageFrame>
  );
};
