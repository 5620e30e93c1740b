import type { HeldDesign } from '../../../../course/held-designs.ts';
import frame from '../Frame.module.css';

interface EmbeddedDesignsNoticeProps {
  readonly designs: readonly HeldDesign[];
  /** The links of the items whose saved design is shown to students. */
  readonly kept: readonly string[];
  readonly onChange: (kept: readonly string[]) => void;
}

/**
 * Lists each item whose link contains a saved design for a design problem, and lets the lecturer choose to show that
 * design to students.
 */
export const EmbeddedDesignsNotice = ({ designs, kept, onChange }: EmbeddedDesignsNoticeProps) =>
  designs.length > 0 && (
    <div role="group" aria-label="Designs" className={frame['stack']}>
      <p className={frame['note']}>
        A design can give a solution away, so the link and the SCORM package leave it out.
      </p>
      {[...designs.entries()].map(([index, { canKeep, link, title }]) =>
        canKeep ? (
          <label key={index}>
            <input
              type="checkbox"
              checked={kept.includes(link)}
              onChange={({ target }) =>
                onChange(target.checked ? [...kept, link] : kept.filter((each) => each !== link))
              }
            />{' '}
            Keep the design in “{title}”
          </label>
        ) : (
          <p key={index}>“{title}” holds a design.</p>
        ),
      )}
    </div>
  );
