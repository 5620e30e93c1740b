import { describe, expect, it } from 'vitest';
import { quorateCommand } from '../../cli/main.ts';
import { type Course, createAssignment } from '../../course/course.ts';
import { loadCourse } from '../../course/load-course.ts';
import { listComparableDesigns, loadPair } from '../../narration/pairs.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { listSources, loadProtocol, protocols, withCode } from '../../protocols/index.ts';
import { stampedId } from '../../protocols/stamp.ts';
import { loadLinkedCode, loadSource } from '../../sandbox/protocol/register.ts';
import { FAILOVER } from '../../sandbox/protocol/testing/failover.ts';
import { machineFile } from '../../sandbox/protocol/testing/machine-file.ts';
import { packCode } from '../../scenario/links/code.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { storyName } from '../../sim/scenario/origin.ts';

/** Returns a link to code that this thread has never seen, since the comment changes its stamp. */
const linkTo = (code: string, comment: string, path = 'free-play?t=1', declaredId = 'small') => {
  const source = `${code}// ${comment}`;
  const id = stampedId(declaredId, source);
  return {
    id,
    source,
    link: `#/${id}/${path}${path.includes('?') ? '&' : '?'}code=${packCode(source)}`,
  };
};

const quorate = async (...args: string[]) => {
  const texts: string[] = [];
  const write = (text: string) => void texts.push(text);
  const status = await quorateCommand(args, { write, writeError: write });
  return { status, output: texts.join('') };
};

describe('the code in a link', () => {
  it.each(['chord', 'raft'])('gets an ID and storage keys apart from those of %s', async (name) => {
    const before = protocols.map(({ id }) => id);
    const [one, other] = await Promise.all(
      ['1', '2'].map((count) =>
        loadSource(machineFile({ action: `node.state.count = ${count};` }).replace('small', name)),
      ),
    );
    expect(new Set([one, other, await loadProtocol(name)].map(({ id }) => id)).size).toBe(3);
    expect(storyName(one.scenarios[0].scenario)).not.toBe(storyName(other.scenarios[0].scenario));
    expect(await loadProtocol(one.id)).toBe(one);
    expect((await loadProtocol(name)).builtInId).toBe(name);
    expect(protocols.map(({ id }) => id)).toEqual(before);
  });

  it('still runs from a link of 2.0.0 that gives it a built-in ID', async () => {
    const link =
      '#/chord-code-61daed3eb8c1/s/2/PXhYQ4mY5AxgttNNBsaBrplhSmJqinFqkgU4UcDiyq0oNVWhAFIMQSLNHB5pxsiRBrQQj89wOhQtxQKzG6bTwdUvxJQ0oHMCQK6xqgYGJbCwMKoFAA?t=0.5&code=1/2XkYTVbBCsIwDL33K3LrBkU8d8yTV8FfGGvFwtzm7EQo_XdfmiKyQ7ssaV5eWPNUeKzLFimR8zeoiWttk6Ewv6FghjkaDHznz16Q4mCMeB_3lbLMf_3cF74qdKfUCKIjJERRJtSLY5Nyexg3lO8v8qVJiqAtAPYTLTUJydAayi31J37lhFaMB94bOAO_pSN8DGLRgBiGyZIObvKaTUUUvSwqYROvZfbyBnTygj8Frf_F0OZBFHuwLjMkQxQnAEDFxnkrSAGFmgVkIt7KY1RuO4XZxESCxmGfyvpHJ5fokHm842JD6soQ4y7BXw';
    const { output, status } = await quorate('sim', link, '--until', '1s');
    expect([status, output]).toEqual([0, expect.stringContaining('seed 7, 1 s, 25 events')]);
  });

  it('is in every link that is made of its runs', async () => {
    const protocol = await loadSource(machineFile());
    const scenario = { ...freePlayOf(protocol).scenario, seed: 7 };
    const { hash } = encodeLink({ scenario, atMicros: 0, eventCount: null }, []);
    expect(hash).toContain(`&code=${packCode(machineFile())}`);
  });

  it('is ignored beside another protocol', async () => {
    const { source } = linkTo(machineFile({ top: 'throw 1;' }), 'beside');
    const { output, status } = await quorate(
      'sim',
      `#/raft/free-play?t=1&code=${packCode(source)}`,
      '--until',
      '1s',
    );
    expect([status, output]).toEqual([0, expect.stringContaining('Ignored in this link: code=')]);
    expect(listSources()).not.toContain(source);
  });

  it('is refused wherever its link is cut short or changed', async () => {
    const { id, link, source } = linkTo(machineFile(), 'damaged');
    const other = `#/${id}/free-play?code=${packCode(machineFile())}`;
    const cuts = Array.from({ length: 40 }, (_, index) =>
      link.slice(0, link.length - 3 - 7 * index),
    );
    for (const each of [other, ...cuts])
      expect((await loadLinkedCode(each)).problem.sentence).toMatch(/lacks the code|is damaged/);
    expect(listSources()).not.toContain(source);
    expect((await loadLinkedCode(link.replace('small', 'raft'))).problem.sentence).toMatch(
      'is damaged',
    );
  });

  it('runs in a lecture, and never in homework', async () => {
    const { id, link, source } = linkTo(machineFile(), 'homework', 'playground');
    const homework = createAssignment('Week 1', [link]);
    await expect(loadCourse(homework)).rejects.toThrow('Homework cannot use');
    expect(listSources()).not.toContain(source);

    const { items } = await loadCourse({ ...homework, kind: 'course' } satisfies Course);
    expect(items[0]).toMatchObject({ address: link, protocols: [id] });

    const scenario = { ...items[0].story.scenario, seed: 9 };
    const { hash } = encodeLink({ scenario, atMicros: 0, eventCount: null }, []);
    const hidden = hash.replace(`${id}/`, '').replace(/&code=.*/, '');
    await expect(loadCourse(createAssignment('Week 2', [hidden]))).rejects.toThrow(
      'Homework cannot use',
    );
  });

  it('can be paired with a built-in store, if it is a store', async () => {
    const [store, other] = [await loadSource(FAILOVER), await loadSource(machineFile())];
    const storesOf = (protocol) =>
      listComparableDesigns({ protocol, scenario: freePlayOf(protocol).scenario }).stores;
    expect(storesOf(store).length).toBeGreaterThan(10);
    expect(storesOf(other)).toEqual([]);
    const pair = await loadPair(
      withCode(`#/${store.id}/free-play?with=raft`, store.id),
      loadProtocol,
    );
    expect([pair.protocol.id, pair.secondCluster.protocol.id, pair.notices]).toEqual([
      store.id,
      'raft',
      [],
    ]);
  });
});

describe('a command that is given a link with code', () => {
  it('runs it in the sandbox, also on its threads', async () => {
    const members = "invariants: [invariant('sandboxed', () => typeof process === 'undefined')],";
    const { link } = linkTo(
      machineFile({ members, action: 'node.state.count += 1;' }),
      'threads',
      'playground',
    );
    const onThreads = await quorate(
      'hunt',
      link,
      '--for',
      'small/sandboxed',
      '--seeds',
      '1',
      '--workers',
      '1',
    );
    for (const { output, status } of [onThreads, await quorate('sim', link, '--until', '1s')])
      expect(status, output).toBe(0);
  });

  it.each([
    [{ top: 'missing();' }, /code fails at line 3\. ReferenceError/],
    [{ members: "titel: 'x'," }, /mistake at line 10\..*"title"/],
  ])('refuses the mistake in %j at its line', async (parts, message) => {
    const { output, status } = await quorate('sim', linkTo(machineFile(parts), 'mistake').link);
    expect([status, output]).toEqual([2, expect.stringMatching(message)]);
  });
});
