// The two sides of a copy, and the checks that can abort it before a value is revealed.
#pragma once

#include "cli/requests/read/awaited_read.h"
#include "cli/requests/submit/request_targets.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"

namespace sb::cli {

inline const QString copyAs = QStringLiteral("--as");
inline const QString copyAnyway = QStringLiteral("--anyway");
inline const QString copyReason = QStringLiteral("--reason");
inline const QString copyRequest = QStringLiteral("--request");
inline const QStringList onlyValueKey{api::valueKey.toString()};

/// Whether a copied value is the whole secret or one of its keys.
enum class CopyForm { Whole, Key, Unknown };

struct CopySide
{
    RequestTarget target = {};
    /// Empty if the caller may not list the secret.
    api::RequestPreview preview = {};

    [[nodiscard]] bool isHidden() const { return preview.secretName.isEmpty(); }

    [[nodiscard]] const QString &type() const { return target.draft.targetProviderType; }

    [[nodiscard]] bool isInAws() const { return type() == api::typeWithWholeValues; }

    [[nodiscard]] bool isOneValue() const
    {
        return preview.secretForm == u"text" || preview.secretForm == u"binary";
    }

    [[nodiscard]] bool isNew() const
    {
        return preview.secretForm.isEmpty() && target.state == api::SecretState::Missing;
    }

    /// Returns whether `keys` refer to the whole secret or to keys within it, in a request that
    /// lists the keys `named`.
    [[nodiscard]] CopyForm formOf(const QStringList &keys, const QStringList &named) const
    {
        if (keys != onlyValueKey || !(isInAws() || api::factsOf(type()).hasValueKey))
            return CopyForm::Key;
        if (isOneValue() || api::isOfWholeSecret(type(), target.draft.targetProviderConfig, named))
            return CopyForm::Whole;
        return preview.secretForm.isEmpty() && !isNew() ? CopyForm::Unknown : CopyForm::Key;
    }
};

struct Copy
{
    CopySide source = {};
    CopySide destination = {};
    /// The source keys that the user asked for. Empty means all.
    QStringList keys = {};
    /// The new name for a single copied key. If empty, each key keeps its name.
    QString newName = {};
    /// The keys that the read request lists. An existing read can differ from `keys`.
    QStringList keysOfRead = {};
    /// The source keys that are actually copied. They may be unknown until the read is done.
    QStringList foundKeys = {};
    /// The warnings that the user has already seen.
    QStringList shownWarnings = {};

    [[nodiscard]] QStringList renamed(const QStringList &names) const
    {
        return newName.isEmpty() ? names : QStringList{newName};
    }

    [[nodiscard]] QStringList newKeys() const { return renamed(foundKeys); }

    [[nodiscard]] CopyForm sourceForm() const { return source.formOf(foundKeys, keysOfRead); }

    [[nodiscard]] CopyForm destinationForm() const
    {
        return destination.formOf(newKeys(), newKeys());
    }

    /// Returns whether a reason may be required. sbctl has to check this itself: it appends a
    /// secret's name to the reason, so the server never sees an empty one.
    [[nodiscard]] bool needsReason() const
    {
        return source.isHidden() || source.preview.requireJustification || destination.isHidden() ||
               destination.preview.requireJustification;
    }
};

/// Returns the suffix for the reason of a copy's change, which tells approvers where the values
/// come from. The server recognizes it, and hides it from teammates.
[[nodiscard]] QString originSuffix(const QString &sourceName);
/// Like the above, but names the read instead if the source's name contains one of the values,
/// because the server refuses a reason that contains a hidden one. Plain values have no read.
[[nodiscard]] QString originSuffix(const QString &sourceName, const std::optional<QUuid> &readId,
                                   const std::vector<client::PatchValue> &values);

/// Fetches the preview for one side. Unlike fetchPreview(), ends the command if the server rejects
/// the draft or doesn't respond.
void previewSide(Session &session, CopySide &side, api::RequestType type, const QStringList &keys);

/// Ends the command if the side's preview shows a locked secret or a path that is refused.
void checkSide(const CopySide &side);
/// Ends the command if the copy goes from production to non-production without --anyway.
void checkDirection(const Invocation &given, const Copy &copy, bool isFromProduction);
void checkWholeValue(const Copy &copy);

/// Removes --reason from the options, so that the user is prompted for a new reason if the server
/// rejects the given one after the read was approved. Does nothing with --yes.
[[nodiscard]] Invocation askingAgainForReason(Invocation given);

void stopAtPastTime(const Copy &copy);
void stopAtOutdatedRead(const api::AccessRequest &request);

/// Sets the keys to copy to those that an agent has just found, and previews both sides again.
void takeFoundKeys(Session &session, Copy &copy, const QStringList &keys);

/// Checks the finished read, and checks the destination again, because the approval may have taken
/// hours.
void checkBeforeReveal(Session &session, const Invocation &given, Copy &copy,
                       const AwaitedRead &read);

/// Confirms the likely mistakes that only came to light after the read, which may be what told us
/// the source's keys.
void confirmNewMistakes(const Session &session, const Invocation &given, CopySide &destination);

} // namespace sb::cli
