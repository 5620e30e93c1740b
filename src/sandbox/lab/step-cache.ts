/**
 * Answers of a deterministic function, as a decision tree. A branch names the next field that the function
 * read, given the values of the earlier ones, so an answer is reused whatever the unread fields hold.
 */
interface Tree<Answer> {
  answer?: Answer;
  field?: number;
  branches?: Map<unknown, Tree<Answer>>;
}

/** Stands for the server's ID, peers and incarnation among the indices of fields. */
export const IDENTITY = -1;

/** Returns the text of a field, or of the identity. */
type FieldAt = (index: number) => string;

/** The cache starts again once it has stored this much text. */
const MAX_CHARACTERS = 16_000_000;

/** The approximate cost of one branch, in characters. */
const BRANCH_CHARACTERS = 100;

/** Remembers what sandboxed code answered. Most steps of a run repeat an earlier one, as heartbeats do. */
export class StepCache<Answer> {
  #root: Tree<Answer> = {};
  #characters = 0;

  /** Returns the answer for these keys and for any state that agrees in the fields that were read. */
  get(keys: readonly unknown[], fieldAt: FieldAt): Answer | undefined {
    let tree: Tree<Answer> | undefined = this.#root;
    for (const key of keys) tree = tree?.branches?.get(key);
    while (tree?.field !== undefined) tree = tree.branches?.get(fieldAt(tree.field));
    return tree?.answer;
  }

  /** Stores an answer of `characters` characters. `reads` has the indices of the fields, in the order read. */
  set(
    keys: readonly unknown[],
    fieldAt: FieldAt,
    reads: readonly number[],
    answer: Answer,
    characters: number,
  ): void {
    if (this.#characters > MAX_CHARACTERS) [this.#root, this.#characters] = [{}, 0];
    this.#characters += characters;
    let tree = this.#root;
    for (const key of keys) tree = this.#branch(tree, key);
    for (const field of reads) {
      tree.field = field;
      tree = this.#branch(tree, fieldAt(field));
    }
    tree.answer = answer;
  }

  #branch(tree: Tree<Answer>, key: unknown): Tree<Answer> {
    tree.branches ??= new Map();
    const known = tree.branches.get(key);
    if (known !== undefined) return known;
    const branch = {};
    tree.branches.set(key, branch);
    this.#characters += String(key).length + BRANCH_CHARACTERS;
    return branch;
  }
}
