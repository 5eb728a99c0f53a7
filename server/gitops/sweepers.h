#pragma once

#include "server/gitops/gitops_polling.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

/// Adds two sweepers. One polls ArgoCD for the applications that executed patches affect, and the
/// other ends observations that have timed out. They need a thread of their own, because ArgoCD can
/// be slow.
void addGitopsSweepers(Sweepers &sweepers, const services::GitopsPolling &polling,
                       std::chrono::milliseconds pollInterval,
                       std::chrono::milliseconds timeoutInterval);

} // namespace sb::sweepers
