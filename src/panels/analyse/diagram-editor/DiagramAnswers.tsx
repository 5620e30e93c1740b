import type { MessageDiagram } from '../../../course/diagrams/diagram.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import { formatVector } from '../../../protocols/messages/algorithm/process.ts';
import {
  areConcurrent,
  concurrentPairs,
  consistentCuts,
  eventsAt,
  formatCut,
  type StampedEvent,
} from '../../../protocols/messages/properties/events.ts';
import { Card } from '../../learn/course/CoursePageFrame.tsx';
import styles from './DiagramEditor.module.css';

const MAX_CUTS = 500;

interface DiagramAnswersProps {
  readonly diagram: MessageDiagram;
  readonly events: readonly StampedEvent[];
}

/** Every event's timestamps, the concurrent pairs and the consistent cuts. */
export const DiagramAnswers = ({ diagram: { processes }, events }: DiagramAnswersProps) => {
  const listed = processes.flatMap((_, processIndex) => eventsAt(events, processIndex));
  const pairs = concurrentPairs(events);
  const cuts = consistentCuts(events, processes.length, MAX_CUTS + 1);
  return (
    <Card title="Answers">
      <table className={styles['answers']}>
        <thead>
          <tr>
            {['Event', 'Lamport', 'Vector', 'Concurrent with'].map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {listed.map((event) => (
            <tr key={event.name}>
              <th scope="row">{event.name}</th>
              <td>{event.lamport}</td>
              <td>{formatVector(event.vector)}</td>
              <td>
                {listed
                  .flatMap((other) => (areConcurrent(event, other) ? other.name : []))
                  .join(', ') || 'none'}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <details>
        <summary>{formatCount(pairs.length, 'concurrent pair')}</summary>
        <p>{pairs.join(', ')}</p>
      </details>
      <details>
        <summary>
          {cuts.length > MAX_CUTS
            ? `The first ${MAX_CUTS} of the consistent cuts`
            : `${formatCount(cuts.length, 'consistent cut')}, including the empty one`}
        </summary>
        <p>
          {cuts
            .slice(0, MAX_CUTS)
            .map((cut) => formatCut(events, cut))
            .join(', ')}
        </p>
      </details>
    </Card>
  );
};
