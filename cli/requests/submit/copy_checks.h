// The two sides of a copy, and the checks that can end it before a value is revealed.
#pragma once

#include "cli/requests/awaited_read.h"
#include "cli/requests/request_targets.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"

namespace sb::cli {

inline const QString copyAs = QStringLiteral("--as");
inline const QString copyAnyway = QStringLiteral("--anyway");
inline const QString copyReason = QStringLiteral("--reason");
inline const QString copyRequest = QStringLiteral("--request");
inline const QStringList onlyValueKey{api::valueKey.toString()};

/// What an application finds under a name: all of the secret, or one of its keys.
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

    /// Returns what `keys` stand for in a request that names `named`.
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
    /// Keys of the source. None means all.
    QStringList keys = {};
    /// The name that the only key gets. Empty: each key keeps its name.
    QString newName = {};
    /// The keys that the read names. An earlier read can differ from `keys`.
    QStringList keysOfRead = {};
    /// The keys of the source that are copied. Before the read, they may not be known.
    QStringList foundKeys = {};
    /// The warnings about the form that the person has seen.
    QStringList shownFormWarnings = {};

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

    /// The server would take the name that sbctl appends for a reason, so sbctl checks this itself.
    [[nodiscard]] bool needsReason() const
    {
        return source.isHidden() || source.preview.requireJustification || destination.isHidden() ||
               destination.preview.requireJustification;
    }

    /// Returns the draft of the change with its whole reason.
    [[nodiscard]] client::RequestDraft withOrigin(client::RequestDraft draft) const
    {
        draft.justification = QStringLiteral("%1 (copy from %2)")
                                  .arg(draft.justification, source.target.name)
                                  .trimmed();
        return draft;
    }
};

/// Unlike fetchPreview(), ends the command if the server refuses the draft or does not answer.
void previewSide(Session &session, CopySide &side, api::RequestType type, const QStringList &keys);

/// Ends the command if the copy leaves production without --anyway.
void checkDirection(const Invocation &given, const Copy &copy, bool isFromProduction);
void checkWholeValue(const Copy &copy);

/// Once the read is approved, a person can replace even a refused --reason.
[[nodiscard]] Invocation askingAgainForReason(Invocation given);

void stopAtOutdatedRead(const api::AccessRequest &request);

/// The approval of the read may have taken hours, so the destination is checked again.
void checkBeforeReveal(Session &session, const Invocation &given, Copy &copy,
                       const AwaitedRead &read);

} // namespace sb::cli
