import { CourseError } from '../../course.ts';

/** A mistake on one of the lines below `figure:`. */
export class FigureLineError extends CourseError {
  /** The number of lines between `figure:` and the mistake. */
  readonly offset: number;

  constructor(message: string, offset: number) {
    super(message);
    this.offset = offset;
  }
}
