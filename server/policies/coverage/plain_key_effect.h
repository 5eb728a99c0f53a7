// Which keys a change to the rules makes plain or hides again, and the sentences that say so.
#pragma once

#include "server/policies/coverage/rule_index.h"

#include <map>

#include <QSet>

namespace sb::domain {

/// How the plain keys change at one place.
struct PlainKeyShift
{
    QStringList shown = {};
    QStringList hidden = {};

    bool operator==(const PlainKeyShift &) const = default;
};

/// `isSettled` means the same as for lossesOf().
[[nodiscard]] PlainKeyShift plainKeyShiftOf(const PlaceRules &then, const PlaceRules &now,
                                            bool isSettled);

/// Collects the sentences for Effect::plainLines.
class PlainKeySentences
{
public:
    /// Call this for every place, with its rules after the change.
    void notePlace(const PlaceRules &now);
    void addFolder(const api::SecretFolder &folder, const PlainKeyShift &shift);
    /// Records keys that become plain in a folder that the caller may not list.
    void addUnlistedFolder(const QStringList &shown);

    [[nodiscard]] QStringList lines(const RuleSet &before, const RuleSet &after) const;

private:
    struct Folders
    {
        QStringList names = {};
        bool hasUnlisted = false;

        [[nodiscard]] QString text() const;
    };

    [[nodiscard]] std::map<QString, QStringList> idleKeys(const RuleSet &before,
                                                          const RuleSet &after) const;

    /// Both are keyed by the plain keys.
    std::map<QStringList, Folders> m_shown;
    std::map<QStringList, Folders> m_hidden;
    /// The workflows whose plain keys apply somewhere.
    QSet<QUuid> m_usedWorkflows;
};

} // namespace sb::domain
