import type { Session } from '../../../session/store.ts';

/** A picture that Share can save. */
export interface SharedPicture {
  readonly name: string;
  /** Downloads it, and returns the file's name. */
  readonly save: (format: 'svg' | 'png') => Promise<string>;
}

/** Returns the picture of the stage on screen, which shows this session. */
export const stagePicture = ({ playback }: Pick<Session, 'playback'>): SharedPicture => ({
  name: 'Cluster',
  save: async (format) =>
    (await import('../../inspect/picture/export-stage.ts')).exportStage(playback.theRun(), format),
});
