// A released import path.

export {
  /** @deprecated */ childrenOf,
  /** @deprecated */ depthOf,
  /** @deprecated */ differingNodes,
  /** @deprecated */ type Hashed,
  /** @deprecated */ nodeHash,
  /** @deprecated */ pathOf,
  /** @deprecated */ type TreeNode,
} from '../protocols/families/epidemic/merkle.ts';
