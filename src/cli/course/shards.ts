import type { MarkingJob } from '../../course/homework/jobs.ts';
import { formatCount, formatTruncatedList } from '../../kit/presentation/words.ts';
import { UsageError } from '../command.ts';
import { digestOf, type ResultFolder } from './results.ts';

/** One of the parts into which a class is divided. They are numbered from 1. */
export interface Shard {
  readonly number: number;
  readonly count: number;
}

/** Reads `--shard`. */
export const parseShard = (text: string): Shard => {
  const [, number = 0, count = 0] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? [];
  if (number >= 1 && number <= count) return { number, count };
  throw new UsageError(
    `--shard must be I/N, where I is from 1 to N and N is below 10,000, such as 3/20, not "${text}".`,
  );
};

/** Returns a job's shard. It depends only on the work, so a late or renamed file moves no other. */
export const shardOf = ({ work }: MarkingJob, count: number): number =>
  1 + (Number.parseInt(digestOf(work).slice(0, 8), 16) % count);

/** Explains which files a merge lacks, and which shards mark them. */
export const describeMissing = (
  missing: readonly MarkingJob[],
  folder: ResultFolder,
): readonly string[] => {
  const count = folder.readShardCount();
  const nameFiles = (jobs: readonly MarkingJob[]): string => {
    const files = jobs.flatMap((job) => job.files);
    return `${formatCount(files.length, 'file')} (${formatTruncatedList(files, 3)})`;
  };
  if (count === undefined)
    return [`Not merged: there is no result for ${nameFiles(missing)}, and no shard has started.`];
  const numbers = [...new Set(missing.map((job) => shardOf(job, count)))].sort((a, b) => a - b);
  return [
    ...numbers.map(
      (number) =>
        `Shard ${number}/${count} is missing ${nameFiles(missing.filter((job) => shardOf(job, count) === number))}.`,
    ),
    `Not merged. Run these shards again: ${numbers.join(',')}`,
  ];
};
