// The secrets for which one form creates a request each, and the result for each.
#pragma once

#include "shared/client/call_slot.h"
#include "shared/client/idempotency_key.h"

#include <functional>
#include <vector>

#include <QJsonArray>
#include <QLabel>
#include <QToolButton>
#include <QUuid>
#include <QWidget>

namespace sb::console {

/// Describes the result of one of several requests that were sent together.
[[nodiscard]] QString submissionResult(const client::ApiResult<api::AccessRequest> &response);

/// Returns a copy of the draft `form`, with its path and place replaced by those of `secret`.
[[nodiscard]] client::RequestDraft draftFor(const client::RequestDraft &secret,
                                            client::RequestDraft form);

/// The environment that the server reported for a secret. It's only for display and for offering a
/// set, and is empty if it's unknown.
struct KnownEnvironment
{
    QUuid projectId = {};
    QString name = {};

    bool operator==(const KnownEnvironment &) const = default;
};

class SecretList final : public QWidget
{
    Q_OBJECT

public:
    /// Starts the call for one secret, with its Idempotency-Key.
    using Submit = std::function<void(const client::RequestDraft &, const QString &, QObject *,
                                      client::ResponseCallback<api::AccessRequest>)>;

    /// `call` must outlive the list.
    SecretList(client::CallSlot &call, QWidget *parent);

    /// Updates the hint that says whether the secrets get separate requests or form a set.
    /// `remark` follows it.
    void showHint(bool isSet, const QString &remark = {});
    /// Shows `text` as an error below the secret with that index, and hides all other results.
    void showProblemAt(std::size_t index, const QString &text);
    /// Adds the path and place of `secret`, unless it's already listed. Returns false if the list
    /// is full.
    [[nodiscard]] bool add(const client::RequestDraft &secret, const QString &placeText,
                           const KnownEnvironment &environment = {});
    /// False if the listed secrets and one in `other` are known to be in different environments.
    [[nodiscard]] bool sharesEnvironment(KnownEnvironment other) const;

    [[nodiscard]] bool isEmpty() const { return m_entries.empty(); }

    /// Returns all secrets, including those whose request has already been created.
    [[nodiscard]] std::vector<client::RequestDraft> secrets() const;
    void clear();

    /// Serializes the secrets that have no request yet, for the saved draft.
    [[nodiscard]] QJsonArray saved() const;
    void restore(const QJsonArray &saved);

    /// Returns the paths that have no request yet.
    [[nodiscard]] QStringList missing() const;
    /// Sends `form` for each secret that has no request yet, one after the other. Then emits
    /// `ended`.
    void submitEach(const client::RequestDraft &form, const Submit &submit);

Q_SIGNALS:
    void changed();
    /// Carries the requests that this attempt has created.
    void ended(const std::vector<sb::api::AccessRequest> &created);

private:
    struct Entry
    {
        client::RequestDraft secret = {};
        QString placeText = {};
        KnownEnvironment environment = {};
        QWidget *row = nullptr;
        QLabel *result = nullptr;
        QToolButton *remove = nullptr;
        client::IdempotencyKey key = {};
        bool isCreated = false;
    };

    void removeRow(QWidget *row);
    void submitFrom(std::size_t at, const client::RequestDraft &form, const Submit &submit);
    void takeResponse(Entry &entry, const client::ApiResult<api::AccessRequest> &response);

    client::CallSlot &m_call;
    QLabel *m_hint;
    std::vector<Entry> m_entries;
    std::vector<api::AccessRequest> m_created;
};

} // namespace sb::console
