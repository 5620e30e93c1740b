import { useState } from 'react';
import { formatListing, formatListingAsLatex } from '../../../kit/algorithm/format.ts';
import { coreOf } from '../../../kit/algorithm/listing.ts';
import { openStoryThatRunsLine } from '../../../session/algorithm/actions.ts';
import { changedListingOf } from '../../../session/algorithm/changed-listing.ts';
import { useChosenPseudocodeLine } from '../../../session/algorithm/chosen-line.ts';
import { linkToLine } from '../../../session/algorithm/line-link.ts';
import { copyText } from '../../../session/page/copy-text.ts';
import { pageSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import { Status } from '../../../ui/Status.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import styles from './AlgorithmView.module.css';
import type { AlgorithmViewState } from './use-algorithm-view-state.ts';

const CopyButton = ({
  label,
  text,
}: {
  readonly label: string;
  readonly text: () => string | Promise<string>;
}) => {
  const [result, setResult] = useState<string | null>(null);
  const { run, error } = useAsyncAction();
  const copy = (): void =>
    run(
      async () => copyText(await text()),
      (isCopied) => setResult(isCopied ? 'Copied' : 'The browser refused to copy'),
    );
  return (
    <Button variant="link" className="desk-only" onClick={copy} onBlur={() => setResult(null)}>
      {error ?? result ?? label}
    </Button>
  );
};

/**
 * The footer of the Algorithm tab. It shows a status message about the chosen pseudocode line, and buttons to follow
 * the run, expand the listing and copy it.
 */
export const AlgorithmFooter = ({ algorithm }: { readonly algorithm: AlgorithmViewState }) => {
  const { elsewhere, lineId, message } = useChosenPseudocodeLine();
  const { changes, chosen, rulesOff, step, unfolded } = algorithm.context;
  const shown = changedListingOf(coreOf(algorithm.variant, unfolded), changes);
  const line = chosen ?? step?.lines.at(-1)?.line ?? step?.blocks[0]?.heading;
  return (
    <footer className={styles['footer']}>
      <Status>
        {lineId !== null && chosen === undefined
          ? `This variant of the algorithm has no line “${lineId}”.`
          : message}{' '}
        {elsewhere !== null && (
          <Button variant="link" onClick={() => openStoryThatRunsLine(pageSession)}>
            See it in “{elsewhere.scenario.title}”
          </Button>
        )}
      </Status>
      <div className={styles['actions']}>
        <span className={styles['node']}>{step === null ? '' : `On ${step.record.node}`}</span>
        <Button
          variant="link"
          tip="Scroll with the run again"
          disabled={algorithm.follow === null}
          onClick={() => algorithm.follow?.()}
        >
          Follow
        </Button>
        <Button variant="link" onClick={algorithm.toggleAll}>
          {algorithm.isAllOpen ? 'Collapse' : 'Expand'}
        </Button>
        <CopyButton label="Copy text" text={() => formatListing(shown, rulesOff)} />
        <CopyButton label="Copy LaTeX" text={() => formatListingAsLatex(shown, rulesOff)} />
        {line && <CopyButton label="Link to line" text={() => linkToLine(line.id)} />}
      </div>
    </footer>
  );
};
