import { type ComponentType, memo, type ReactNode } from 'react';
import type { NetworkFaultDial } from '../../../narration/dial.ts';
import type { PrintedCluster } from '../../../session/lecture/cluster-pages.ts';
import { SessionProvider } from '../../../session/store.ts';
import { optionLetter, type PrintedStoryQuestion } from '../../../session/story/printed-story.ts';
import { formatTime } from '../../../session/text/format.ts';
import type { Run } from '../../../sim/run/run.ts';
import { directionOf } from '../../../text/direction.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { CaptionWithMentions } from '../../run/caption/CaptionWithMentions.tsx';
import { FixedStageEmphasis } from '../../run/caption/FixedStageEmphasis.tsx';
import styles from './Print.module.css';
import type { Printout, PrintoutPage } from './printout.ts';

const RunDiagramView = lazyComponent(
  async () => (await import('../../inspect/run-diagram/RunDiagramView.tsx')).RunDiagramView,
);
const ActionTable = lazyComponent(
  async () => (await import('../../run/action-table/ActionTable.tsx')).ActionTable,
);

const Question = ({ number, question, options }: PrintedStoryQuestion) => (
  <div className={styles['question']} dir={directionOf(question)}>
    <h3>
      <bdi>Question {number}</bdi>. {question}
    </h3>
    <ol>
      {options.map((option, position) => (
        <li key={optionLetter(position)}>
          <b>
            <bdi>{optionLetter(position)}</bdi>.
          </b>{' '}
          {option}
        </li>
      ))}
    </ol>
  </div>
);

/** The simulator's views that a printout reuses. Each draws the session of the nearest enclosing `SessionProvider`. */
export interface PrintViews {
  readonly stage: (seating: PrintedCluster['seating']) => ReactNode;
  readonly figure?: ReactNode;
  /** The selected node's panel. It is printed instead of the figure if that panel is open. */
  readonly inspector?: ReactNode;
  readonly StillDial?: ComponentType<{ readonly dial: NetworkFaultDial }>;
  /**
   * Computes a What if table once, and passes its children a function that renders the table, so that several pages can
   * show it.
   */
  readonly CasesStill?: ComponentType<
    Pick<Run, 'protocol' | 'scenario'> & {
      readonly children?: (tableWith: (revealed?: readonly number[]) => ReactNode) => ReactNode;
    }
  >;
}

interface SheetProps {
  readonly title: string;
  readonly name: string;
  /** Text that follows `name` in the page's header, such as " of 12" after "Stop 3". */
  readonly detail?: string;
  readonly omission?: string | undefined;
  readonly children: ReactNode;
}

const Sheet = ({ children, detail, name, omission, title }: SheetProps) => (
  <section className={styles['page']} aria-label={name}>
    <p className={styles['running']}>
      <span dir={directionOf(title)}>{title}</span>
      {omission && <b>Left out: {omission}</b>}
      <span>
        {name}
        {detail}
      </span>
    </p>
    {children}
  </section>
);

const Caption = ({ text }: { readonly text: string }) => (
  <p className={styles['caption']} dir={directionOf(text)} data-caption={text}>
    <SentenceWithValues text={text} />
  </p>
);

/**
 * The caption, stage and figure of each cluster on one page. Memoized, because the list of pages renders again whenever
 * a few more are added.
 */
const Clusters = memo(
  ({ figure, inspector, question, sides, stage }: PrintoutPage & PrintViews) => (
    <div className={styles['sides']} data-count={sides.length}>
      {[...sides.entries()].map(([side, { caption, seating, subject, title, view }]) => (
        <SessionProvider key={side} value={view}>
          <p
            className={styles['caption']}
            dir={directionOf(caption)}
            data-caption={title && caption ? `${title}: ${caption}` : caption}
          >
            {title !== '' && <b className={styles['name']}>{title}</b>}
            {caption !== question?.question && <CaptionWithMentions text={caption} isPlain />}
            <FixedStageEmphasis subject={subject} />
          </p>
          <div className={styles['pictures']} inert>
            <div>{stage(seating)}</div>
            {/* A page with a question shows the figure, because a server's panel could give away the answer. */}
            {sides.length === 1 && (
              <div>{view.store.getState().isInspecting && !question ? inspector : figure}</div>
            )}
          </div>
        </SessionProvider>
      ))}
    </div>
  ),
);

interface PrintoutPagesProps extends Printout, PrintViews {
  /** The number of pages to render so far. There is one page for each stop (a moment with a caption). */
  readonly drawnCount: number;
}

/**
 * Renders a page for each stop of the run. If the dial that sets the network's loss or delay is open, every page shows
 * it as it was at that stop.
 */
const Stops = ({ StillDial, ...props }: PrintoutPagesProps) => {
  const { drawnCount, figure, inspector, omission, pages, stage, title } = props;
  const dial = pages.at(-1)?.sides[0]?.view.store.getState().dial?.dial;
  return [...pages.slice(0, drawnCount).entries()].map(([index, page]) => (
    <Sheet
      key={index}
      title={title}
      omission={index === 0 ? omission : undefined}
      name={`Stop ${index + 1}`}
      detail={` of ${pages.length}${page.atMicros === undefined ? '' : `, at ${formatTime(page.atMicros)}`}`}
    >
      {page.caption && <Caption text={page.caption} />}
      <Clusters {...page} figure={figure} inspector={inspector} stage={stage} />
      {page.sides[0] && dial && StillDial && (
        <SessionProvider value={page.sides[0].view}>
          <StillDial dial={dial} />
        </SessionProvider>
      )}
      {page.question && <Question {...page.question} />}
    </Sheet>
  ));
};

/**
 * The pages for the open What if table. If its answers are hidden, one page shows it that way and a second page shows
 * every answer.
 */
const CaseSheets = ({ CasesStill, cases, title }: PrintoutPagesProps) => {
  if (!cases || !CasesStill) return null;
  const { protocol, scenario } = cases.view.playback.theRun();
  return (
    <SessionProvider value={cases.view}>
      <CasesStill {...{ protocol, scenario }}>
        {(tableWith) =>
          [...(cases.revealed ? [cases.revealed] : []), undefined].map((revealed) => (
            <Sheet
              key={`${revealed}`}
              title={title}
              name={revealed ? 'What if, with hidden answers' : 'What if'}
            >
              <div className={styles['cases']} inert>
                {tableWith(revealed)}
              </div>
            </Sheet>
          ))
        }
      </CasesStill>
    </SessionProvider>
  );
};

/** A run on paper: its What if table, a page for each stop, its message diagram or results, and then the answers. */
export const PrintoutPages = (props: PrintoutPagesProps) => {
  const { diagram, drawnCount, pages, table, title } = props;
  return (
    <>
      <CaseSheets {...props} />
      <Stops {...props} />
      {diagram && drawnCount === pages.length && (
        <Sheet title={title} name="The whole run">
          <RunDiagramView drawing={diagram} className={styles['diagram']} />
        </Sheet>
      )}
      {table && drawnCount === pages.length && (
        <Sheet title={title} name="Results">
          <Caption text={table.caption} />
          <div className={styles['table']}>
            <ActionTable rows={table.rows} titles={table.titles} />
          </div>
        </Sheet>
      )}
      {pages.some(({ question }) => question) && (
        <section className={styles['answers']} aria-label="Answers">
          <h3 className={styles['caption']}>Answers</h3>
          {pages.map(
            ({ question }, index) =>
              question && (
                <div key={question.number} dir={directionOf(question.question)}>
                  <p>
                    <bdi>
                      Question {question.number} (stop {index + 1})
                    </bdi>
                    . {question.question}
                  </p>
                  <p>
                    <b>{question.answer}</b>
                  </p>
                  <p>{question.explanation}</p>
                </div>
              ),
          )}
        </section>
      )}
    </>
  );
};
