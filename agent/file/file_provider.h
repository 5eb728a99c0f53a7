// Stores secrets as files: SB_FILE_ROOT has one JSON bundle `<ref>.json` per secret. For
// development, for tests, and for hosts that keep their secrets in files.
#pragma once

#include "agent/providers/provider.h"

#include <QString>

namespace sb::agent {

class FileProvider final : public Provider
{
public:
    explicit FileProvider(QString root) : m_root(std::move(root)) {}

    [[nodiscard]] core::Result<StoredSecret> read(const Target &target,
                                                  const std::stop_token &stop) override;
    /// Writes atomically: writes and syncs a new file, then renames it, under a lock that all
    /// writers of this root share. A new secret gets mode 0600. A replaced one stays readable by
    /// the same users.
    [[nodiscard]] WriteResult write(const Target &target, const StoredSecret &before,
                                    const core::SecretBytes &content,
                                    const std::stop_token &stop) override;
    /// Renames the file to `.deleted-REQUEST_ID` in the same directory, which keeps its
    /// permissions. That name can't clash with a secret, because it doesn't end in `.json`.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const StoredSecret &before,
                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<void> restore(const Target &target, const StoredSecret &deleted,
                                          const std::stop_token &stop) override;

    /// Lists every `<ref>.json` below the root. Links aren't followed, but are reported as left
    /// out. The version is the modification time, because a digest would reveal something about the
    /// content.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;

    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;
    /// Creates a file in the root and removes it.
    [[nodiscard]] core::Result<void> probeWriting(const std::stop_token &stop) override;

private:
    [[nodiscard]] WriteResult replace(const Target &target, const StoredSecret &before,
                                      const core::SecretBytes &content,
                                      const std::stop_token &stop) const;

    QString m_root;
};

} // namespace sb::agent
