// The groups of commands. Each function returns its rows of the command table.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

/// `secrets`, `show`, `inbox`, `approve` and `reject`, which are derived from their long forms in
/// `all`.
[[nodiscard]] std::vector<Command> dailyCommands(const std::vector<Command> &all);
[[nodiscard]] std::vector<Command> changeCommands();
[[nodiscard]] std::vector<Command> readCommands();
/// `request patch`, `request read`, `request correct` and `request undo`.
[[nodiscard]] std::vector<Command> submitCommands();
[[nodiscard]] std::vector<Command> requestCommands();
/// `request comment` and `request comments`.
[[nodiscard]] std::vector<Command> commentCommands();
[[nodiscard]] std::vector<Command> remindCommands();
/// `request emergency` and `request review`.
[[nodiscard]] std::vector<Command> emergencyCommands();
/// `value`.
[[nodiscard]] std::vector<Command> valueCommands();
[[nodiscard]] std::vector<Command> revealCommands();
[[nodiscard]] std::vector<Command> runCommands();
[[nodiscard]] std::vector<Command> compareCommands();
[[nodiscard]] std::vector<Command> copyCommands();
[[nodiscard]] std::vector<Command> deleteCommands();
/// `key` and `lock`.
[[nodiscard]] std::vector<Command> lockCommands();
/// `secret` and `job discover`.
[[nodiscard]] std::vector<Command> secretCommands();
[[nodiscard]] std::vector<Command> storeCommands();
/// `login`, `logout`, `whoami` and `passwd`.
[[nodiscard]] std::vector<Command> sessionCommands();
[[nodiscard]] std::vector<Command> userCommands();
/// `user invite` and `user invitations`.
[[nodiscard]] std::vector<Command> invitationCommands();
[[nodiscard]] std::vector<Command> roleCommands();
[[nodiscard]] std::vector<Command> tokenCommands();
[[nodiscard]] std::vector<Command> trustCommands();
[[nodiscard]] std::vector<Command> policyCommands();
[[nodiscard]] std::vector<Command> protectCommands();
[[nodiscard]] std::vector<Command> coverageCommands();
[[nodiscard]] std::vector<Command> workflowCommands();
/// `project` and `environment`.
[[nodiscard]] std::vector<Command> tenancyCommands();
/// `export`, `diff` and `apply`.
[[nodiscard]] std::vector<Command> configCommands();
/// `agent` and `job`.
[[nodiscard]] std::vector<Command> adminCommands();
[[nodiscard]] std::vector<Command> auditCommands();
[[nodiscard]] std::vector<Command> conformanceCommands();
/// `argocd`, `mapping` and `request gitops`.
[[nodiscard]] std::vector<Command> gitopsCommands();
[[nodiscard]] std::vector<Command> doctorCommands();
[[nodiscard]] std::vector<Command> auditExportCommands();
[[nodiscard]] std::vector<Command> reportCommands();
[[nodiscard]] std::vector<Command> eventCommands();
[[nodiscard]] std::vector<Command> kmsCommands();
[[nodiscard]] std::vector<Command> helpCommands();
[[nodiscard]] std::vector<Command> overviewCommands();
/// `session`.
[[nodiscard]] std::vector<Command> userSessionCommands();
[[nodiscard]] std::vector<Command> secondFactorCommands();
[[nodiscard]] std::vector<Command> scimTokenCommands();

} // namespace sb::cli
