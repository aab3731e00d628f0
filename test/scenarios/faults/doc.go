// Package faults kills a platform's processes at chosen points in an environment's lifecycle, and expects the lifecycle to continue
// unaffected: one Helm release with the correct content, the requested state, each usage event exactly once, nothing left after the
// environment is deleted, and a ledger that matches what exists.
//
// There are two scenarios. In the first, an environment runs on the platform's own cluster: create, upgrade, stop, start, delete. In the
// second, a context is registered, an environment is created there, exposed and deleted, and the context is removed.
//
// A seed defines one lifecycle. In each operation, the function, the provider or Crossplane is killed, or a request or its response is
// lost, at the k-th mutating request of that lifecycle. The function sends no requests, so Crossplane's are counted for it. The seed
// determines what fails, how far into the operation, and whether the API server has received the request by then. The requests are first
// counted in a lifecycle without faults, and k is drawn within the lowest count seen. The count varies slightly: if the k-th request never
// arrives, the seed is repeated with a smaller k, until every cell of the table is filled.
//
// CI has one seed of the first scenario, with fixed values of k. The long tests draw k for all other seeds.
//
// Each lifecycle logs how to reproduce it: FAULT_SEEDS=7 draws k again, and FAULT_SEEDS=7:31.4.0.2.9 uses these values of k, where 0 means
// no fault in that operation.
package faults
