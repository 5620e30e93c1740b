import { useCallback } from 'react';
import type { AlgorithmPart } from '../../../course/chapters/chapter.ts';
import { loadBlocks } from '../../../course/chapters/embeds.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { ReadOnlyPseudocode } from '../../inspect/algorithm/ReadOnlyPseudocode.tsx';
import styles from './Chapter.module.css';

/** Blocks of a protocol's pseudocode. */
export const PseudocodeListing = ({ part }: { readonly part: AlgorithmPart }) => {
  const { value: blocks, error } = useAsync(useCallback(() => loadBlocks(part), [part]));
  if (error !== undefined) return <ErrorMessage text={error} />;
  return (
    <div className={styles['listing']}>{blocks && <ReadOnlyPseudocode blocks={blocks} />}</div>
  );
};
