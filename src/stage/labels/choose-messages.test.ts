import { expect, it } from 'vitest';
import { parseSubject } from '../../scenario/stories/subject.ts';
import { inFlight } from '../../sim/testing/records.ts';
import { chooseMessagesToLabel } from './choose-messages.ts';

const describeMessage = ({ type }) => ({
  label: type,
  family: type === 'PING' ? 'heartbeat' : 'data',
  epoch: null,
  cells: [],
});
const message = (from: string, to: string, type: string, sequence = 1) =>
  inFlight({ from, to, sequence, message: { type } });
const chosen = (messages, caption = '', pointers = []) =>
  chooseMessagesToLabel(messages, { describeMessage }, parseSubject(caption), pointers, true).map(
    (each) => each.message.type,
  );

it('labels a message that the caption names beside the one that the story points at', () => {
  const messages = [
    message('n1', 'n3', 'PUT photo=cat'),
    message('n2', 'n4', 'PUT album=cat'),
    message('n3', 'n4', 'SYNC'),
  ];
  const pointers = [{ kind: 'message', message: 'n2>n4#1' }];
  expect(chosen(messages, 'It overtakes the photo.', pointers)).toEqual([
    'PUT album=cat',
    'PUT photo=cat',
  ]);
});

it('labels routine messages only if they are named or alone', () => {
  const [ping, data] = [message('n1', 'n2', 'PING'), message('n3', 'n4', 'DATA')];
  expect(chosen([ping, data])).toEqual(['DATA']);
  expect(chosen([ping, data], 'n1 pings n2.')).toEqual(['PING', 'DATA']);
  expect(chosen([ping])).toEqual(['PING']);
});

it('keeps the subject among many different messages', () => {
  const messages = ['GOSSIP', 'PRUNE', 'GRAFT', 'ACK', 'NACK', 'IHAVE'].map((type) =>
    message('n1', 'n2', type),
  );
  expect(chosen(messages, 'Lazy links carry IHAVEs.')).toEqual([
    'IHAVE',
    'GOSSIP',
    'PRUNE',
    'GRAFT',
    'ACK',
  ]);
});
