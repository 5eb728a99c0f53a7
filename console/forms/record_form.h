// The form that creates or edits an object.
#pragma once

#include "console/forms/edit_dialog.h"
#include "console/forms/form_fields.h"

namespace sb::console {

template <typename T> struct FormCalls
{
    std::function<void(const QUuid &, QObject *, client::ResponseCallback<client::Versioned<T>>)>
        get{};
    std::function<void(const T &, const QString &key, QObject *, client::ResponseCallback<T>)>
        create{};
    std::function<void(const T &, const QByteArray &tag, QObject *, client::ResponseCallback<void>)>
        replace{};
};

template <typename T> class RecordForm final : public FormFields<T, EditDialogBase>
{
public:
    /// If `object` has no ID, the form creates a new one. Add the fields, and then call `start`.
    RecordForm(const QString &name, const QString &title, const QString &sendText, const T &object,
               QWidget *parent)
        : FormFields<T, EditDialogBase>(title, sendText, object.id.isNull(), parent),
          m_object(object)
    {
        this->setObjectName(name);
    }

    RecordForm *start(FormCalls<T> calls)
    {
        m_calls = std::move(calls);
        this->begin(this->fields(), m_object);
        return this;
    }

private:
    using Version = EditDialogBase::Version;

    void fetch(QObject *context, const client::ResponseCallback<Version> &done) override
    {
        m_calls.get(m_object.id, context,
                    [done](const client::ApiResult<client::Versioned<T>> &response) {
                        if (!response)
                            return done(client::apiFailure(response));
                        done(Version{.entityTag = response->entityTag, .object = response->value});
                    });
    }

    void create(const std::any &object, QObject *context,
                const client::ResponseCallback<void> &done) override
    {
        m_calls.create(std::any_cast<const T &>(object), this->key().text(), context,
                       [this, done](const client::ApiResult<T> &response) {
                           if (!response)
                               return done(client::apiFailure(response));
                           Q_EMIT this->made(response->id);
                           done({});
                       });
    }

    void replace(const std::any &object, const QByteArray &entityTag, QObject *context,
                 const client::ResponseCallback<void> &done) override
    {
        m_calls.replace(std::any_cast<const T &>(object), entityTag, context, done);
    }

    FormCalls<T> m_calls;
    T m_object;
};

} // namespace sb::console
