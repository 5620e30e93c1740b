import { BookOpen, Check, ClipboardCheck, PencilLine, Play, Zap } from 'lucide-react';
import { useCallback } from 'react';
import { useStudentWork } from '../../../session/course/use-student-work.ts';
import { useMigratedLabDrafts } from '../../../session/labs/migrate-drafts.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import { useAsync } from '../../common/use-async.ts';
import styles from './Protocol.module.css';
import type { ProtocolProps } from './ProtocolStoryGroups.tsx';
import { hasFinishedIntroduction, listStudySteps, type StudyLink } from './study-steps.ts';

const STEPS = {
  watch: ['Watch', Play],
  break: ['Break it', Zap],
  read: ['Read', BookOpen],
  practise: ['Practise', PencilLine],
  quiz: ['Quiz', ClipboardCheck],
} as const;

/** The number of links that a step shows before the rest are collapsed. A single extra link is shown too. */
const SHOWN_COUNT = 3;

const Links = ({
  currentHref,
  links,
  onFollow,
}: ProtocolProps & { readonly links: readonly StudyLink[] }) => (
  <ul>
    {links.map(({ href, isDone, note, title }) => (
      <li key={href} className={styles['link']}>
        <a
          href={href}
          aria-current={href === currentHref || undefined}
          data-scenario=""
          onClick={onPlainClick(onFollow)}
        >
          {title}
        </a>
        {isDone && <Check role="img" aria-label="Done" />}
        <small>{href === currentHref ? 'Open now' : note}</small>
      </li>
    ))}
  </ul>
);

/** The steps for studying a protocol, each with its links: Watch, Break it, Read, Practise and Quiz. */
export const StudySteps = (props: ProtocolProps) => {
  const { protocol } = props;
  const { value: isWatched = false } = useAsync(
    useCallback(() => hasFinishedIntroduction(protocol.id), [protocol]),
  );
  useMigratedLabDrafts();
  const steps = useStudentWork(() => listStudySteps(protocol, isWatched));
  return (
    <ol className={styles['steps']} aria-label="Steps">
      {steps.map(({ id, links }) => {
        const [title, Icon] = STEPS[id];
        const isDone = links.every((link) => link.isDone);
        const folded = links.length > SHOWN_COUNT + 1 ? links.slice(SHOWN_COUNT) : [];
        return (
          <li key={id} data-done={isDone}>
            <span className={styles['icon']}>{isDone ? <Check /> : <Icon />}</span>
            <h3>{title}</h3>
            <div>
              <Links {...props} links={links.slice(0, links.length - folded.length)} />
              {folded.length > 0 && (
                <details>
                  <summary>{`${folded.length} more`}</summary>
                  <Links {...props} links={folded} />
                </details>
              )}
            </div>
          </li>
        );
      })}
    </ol>
  );
};
