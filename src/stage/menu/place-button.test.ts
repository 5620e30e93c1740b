import { expect, it } from 'vitest';
import { draw, randomBelow } from '../../sim/data/random.ts';
import { boxAround } from '../layout/geometry.ts';
import { pointAtDistanceAndAngle } from '../quorums/outline.ts';
import { boxBeyondPoint } from '../quorums/place-label.ts';
import { BADGE_SIZE } from '../quorums/place-quorums.ts';
import { buttonCoversMark, placeButton } from './place-button.ts';

const BUTTON = { width: 60, height: 24 };
const STAGE = { width: 900, height: 380 };

it('covers a node’s reserved room rather than the badge “in both”, wherever that is', () => {
  for (let seed = 0; seed < 200; seed++) {
    const below = (index, bound) => randomBelow(draw(seed, index), bound);
    const centre = { x: 150 + below(0, 600), y: 50 + below(1, 280) };
    const angle = (below(2, 12) * Math.PI) / 6;
    const badge = boxBeyondPoint(pointAtDistanceAndAngle(centre, 33, angle), angle, BADGE_SIZE);
    const reserved = [1, 2, 3].map((quarter) =>
      boxAround(pointAtDistanceAndAngle(centre, 80, angle + (quarter * Math.PI) / 2), 45, 45),
    );
    const point = placeButton(centre, 43, BUTTON, STAGE, reserved, [badge]);
    expect(buttonCoversMark(point, BUTTON, [badge]), `seed ${seed}`).toBe(false);
  }
});
